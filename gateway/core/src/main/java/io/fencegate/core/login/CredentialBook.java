package io.fencegate.core.login;

import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Utf8;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The contents of a server's credentials file: each principal's verifier, and its optional {@link NamePrefix}. Without
 * any principal, servers require no login.
 * <pre>
 *   # a comment
 *   alice:scram-sha-256$65536$&lt;salt in hex&gt;$&lt;key in hex&gt;
 *   bob:scram-sha-256$65536$&lt;salt in hex&gt;$&lt;key in hex&gt;:orders/
 *   carol:scram-sha-256$65536$&lt;salt in hex&gt;$&lt;old key in hex&gt;$&lt;new key in hex&gt;
 * </pre>
 *
 * <p>Immutable and thread-safe. Secrets and verifiers never appear in {@code toString()} or in an exception.
 */
public final class CredentialBook implements Credentials {
    /** No principals, so no login is required. */
    public static final CredentialBook NONE = new CredentialBook(Map.of());

    /** The maximum number of principals. */
    public static final int PRINCIPALS_MAX = 10_000;

    private static final String COMMENT = "#";
    private static final char SEPARATOR = ':';

    private final Map<String, Entry> entries;
    private final byte[] decoyKey;
    private final int[] iterations;

    private record Entry(LoginVerifier verifier, NamePrefix prefix) {
        static Entry parse(final String text) {
            final int colon = text.indexOf(SEPARATOR);
            return colon < 0
                    ? new Entry(LoginVerifier.parse(text), NamePrefix.NONE)
                    : new Entry(
                            LoginVerifier.parse(text.substring(0, colon)), new NamePrefix(text.substring(colon + 1)));
        }

        String format() {
            return prefix.isEmpty() ? verifier.format() : verifier.format() + SEPARATOR + prefix.text();
        }
    }

    private CredentialBook(final Map<String, Entry> entries) {
        this.entries = Collections.unmodifiableMap(new TreeMap<>(entries));
        iterations = this.entries.values().stream()
                .mapToInt(entry -> entry.verifier().iterations())
                .toArray();
        decoyKey = Scram.storedKey(Utf8.bytes(format()));
    }

    /**
     * Parses a credentials file, which must name at least one principal.
     *
     * @throws IllegalArgumentException with the number of the first invalid line, but not its verifier
     */
    public static CredentialBook parse(final String text) {
        final Map<String, Entry> entries = new TreeMap<>();
        final String[] lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            final String line = lines[i].strip();
            if (!line.isEmpty() && !line.startsWith(COMMENT)) {
                parseLine(entries, line, i + 1);
            }
        }
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("at least one principal is required");
        }
        return new CredentialBook(entries);
    }

    private static void parseLine(final Map<String, Entry> entries, final String line, final int number) {
        final int colon = line.indexOf(SEPARATOR);
        final String name = colon < 0 ? "" : line.substring(0, colon);
        if (!Principal.isName(name)) {
            throw new IllegalArgumentException("line=" + number + " is not name:verifier; " + Principal.RULE);
        }
        if (entries.size() >= PRINCIPALS_MAX) {
            throw new IllegalArgumentException(
                    "line=" + number + " exceeds the limit on principals: max=" + PRINCIPALS_MAX);
        }
        try {
            if (entries.put(name, Entry.parse(line.substring(colon + 1))) != null) {
                throw new IllegalArgumentException("duplicate principal name");
            }
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException("line=" + number + " name=" + name + ": " + e.getMessage(), e);
        }
    }

    @Override
    public CredentialBook book() {
        return this;
    }

    /** Returns the text that {@link #parse} reads, with one line per principal. */
    public String format() {
        return format("");
    }

    /**
     * Returns the text that {@link #parse} reads, keeping the comments and the line order of an earlier text. New
     * principals come last.
     *
     * @param before the earlier text, valid for {@link #parse} or empty
     */
    public String format(final String before) {
        final StringBuilder text = new StringBuilder();
        final Map<String, Entry> rest = new TreeMap<>(entries);
        for (final String line : before.isEmpty() ? new String[0] : before.split("\n")) {
            final String stripped = line.strip();
            final boolean isEntry = !stripped.isEmpty() && !stripped.startsWith(COMMENT);
            final String name = isEntry ? stripped.substring(0, stripped.indexOf(SEPARATOR)) : "";
            final Entry entry = rest.remove(name);
            if (entry != null) {
                append(text, name, entry);
            } else if (!isEntry) {
                text.append(line).append('\n');
            }
        }
        rest.forEach((name, entry) -> append(text, name, entry));
        return text.toString();
    }

    private static void append(final StringBuilder text, final String name, final Entry entry) {
        text.append(name).append(SEPARATOR).append(entry.format()).append('\n');
    }

    /** Returns a copy with a new principal, or with a new verifier for an existing one, which keeps its prefix. */
    public CredentialBook with(final Principal principal, final LoginVerifier verifier) {
        return with(principal, new Entry(verifier, prefix(principal)));
    }

    /**
     * Returns a copy in which an existing principal has another prefix.
     *
     * @throws IllegalArgumentException if the prefix ends with a space, which parsing would strip
     */
    public CredentialBook limited(final Principal principal, final NamePrefix prefix) {
        if (!prefix.text().equals(prefix.text().stripTrailing())) {
            throw new IllegalArgumentException("a prefix must not end with a space: prefix=" + prefix.text());
        }
        return with(principal, new Entry(verifier(principal), prefix));
    }

    private CredentialBook with(final Principal principal, final Entry entry) {
        final Map<String, Entry> copy = new TreeMap<>(entries);
        copy.put(principal.name(), entry);
        return new CredentialBook(copy);
    }

    /** Returns a copy without a principal. */
    public CredentialBook without(final Principal principal) {
        final Map<String, Entry> copy = new TreeMap<>(entries);
        copy.remove(principal.name());
        return new CredentialBook(copy);
    }

    /** Returns whether there are no principals, so that no login is required. */
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns the principals' names, sorted. */
    public Set<String> names() {
        return entries.keySet();
    }

    /** Returns whether a principal has an entry. */
    public boolean knows(final Principal principal) {
        return entries.containsKey(principal.name());
    }

    /** Returns whether a principal still has the secret with an ID. Otherwise its sessions with that secret must end. */
    public boolean accepts(final Principal principal, final long secretId) {
        final Entry known = entries.get(principal.name());
        return known != null && known.verifier().hasSecret(secretId);
    }

    /**
     * Returns a principal's verifier. An unknown name gets a decoy that is the same on every call and accepts nothing,
     * so that a client cannot learn which names exist.
     */
    public LoginVerifier verifier(final Principal principal) {
        // The decoy is computed for known names too, or the response time would reveal them.
        final byte[] name = Utf8.bytes(principal.name());
        final int iterationsIndex = (Scram.hmac(decoyKey, name)[0] & 0xFF) % iterations.length;
        final LoginVerifier decoy = LoginVerifier.ofNobody(name, decoyKey, iterations[iterationsIndex]);
        final Entry known = entries.get(principal.name());
        return known == null ? decoy : known.verifier();
    }

    /** Returns a principal's prefix; empty if it has none. */
    public NamePrefix prefix(final Principal principal) {
        final Entry known = entries.get(principal.name());
        return known == null ? NamePrefix.NONE : known.prefix();
    }

    @Override
    public String toString() {
        return "CredentialBook[principals=" + entries.size() + "]";
    }
}
