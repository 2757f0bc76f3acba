package io.fencegate.core.login;

import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Utf8;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Whom sequencer and gateways let in: each principal, what verifies its secret, and with what the names begin that it may
 * use at a gateway; the sequencer has rules for that, and takes no notice. Without any principal they let everybody in.
 *
 * <pre>
 *   # a comment
 *   alice:scram-sha-256$65536$&lt;salt in hex&gt;$&lt;key in hex&gt;
 *   bob:scram-sha-256$65536$&lt;salt in hex&gt;$&lt;key in hex&gt;:orders/
 * </pre>
 *
 * <p>Immutable; any thread. No secret, and nothing that verifies one, is in its printed form or in an error.
 */
public final class CredentialBook implements Credentials {
    /** Lets everybody in, and knows nobody. */
    public static final CredentialBook NONE = new CredentialBook(Map.of());

    /** Most principals. */
    public static final int PRINCIPALS_MAX = 10_000;

    private static final String COMMENT = "#";
    private static final char SEPARATOR = ':';

    private final Map<String, Entry> entries;
    private final byte[] maskKey;
    private final int[] iterations;

    /** What is kept of a principal. */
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
        maskKey = Scram.storedKey(Utf8.bytes(format()));
    }

    /**
     * Reads a book.
     *
     * @param text its lines
     * @return the book, with a principal at least
     * @throws IllegalArgumentException with the number of the first line that is wrong, and not what it holds
     */
    public static CredentialBook parse(final String text) {
        final Map<String, Entry> entries = new TreeMap<>();
        final String[] lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            final String line = lines[i].strip();
            if (!line.isEmpty() && !line.startsWith(COMMENT)) {
                take(entries, line, i + 1);
            }
        }
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("at least one principal is required");
        }
        return new CredentialBook(entries);
    }

    private static void take(final Map<String, Entry> entries, final String line, final int number) {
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

    /** As text. @return that {@link #parse} reads, a line for each principal */
    public String format() {
        return format("");
    }

    /**
     * As text that keeps what another one tells besides: its comments, and the order of its lines. Whoever is new comes last.
     *
     * @param before that {@link #parse} reads, or empty
     * @return that {@link #parse} reads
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

    /**
     * The same with another principal, or with another secret of one that is known, whose prefix stays.
     *
     * @param principal a name
     * @param verifier of its secret
     * @return another book
     */
    public CredentialBook with(final Principal principal, final LoginVerifier verifier) {
        return with(principal, new Entry(verifier, prefix(principal)));
    }

    /**
     * The same with a principal that may use other names.
     *
     * @param principal that is known
     * @param prefix of the names that it may use at a gateway
     * @return another book
     * @throws IllegalArgumentException if the prefix ends with a space, which a line of text would lose
     */
    public CredentialBook limited(final Principal principal, final NamePrefix prefix) {
        if (!prefix.text().equals(prefix.text().stripTrailing())) {
            throw new IllegalArgumentException("a prefix must not end with a space: prefix=" + prefix.text());
        }
        return with(principal, new Entry(verifier(principal), prefix));
    }

    private CredentialBook with(final Principal principal, final Entry entry) {
        final Map<String, Entry> more = new TreeMap<>(entries);
        more.put(principal.name(), entry);
        return new CredentialBook(more);
    }

    /**
     * The same without a principal.
     *
     * @param principal a name
     * @return another book
     */
    public CredentialBook without(final Principal principal) {
        final Map<String, Entry> fewer = new TreeMap<>(entries);
        fewer.remove(principal.name());
        return new CredentialBook(fewer);
    }

    /** Whether everybody is let in. @return true if no principal is known */
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Who is let in. @return names, in their order */
    public Set<String> names() {
        return entries.keySet();
    }

    /**
     * Whether a principal is known.
     *
     * @param principal a name
     * @return true if so
     */
    public boolean knows(final Principal principal) {
        return entries.containsKey(principal.name());
    }

    /**
     * What verifies a principal's secret. A name that is unknown gets something that looks the same, always the same for
     * the same name, and accepts nothing: who asks does not learn which names there are.
     *
     * @param principal a name
     * @return the verifier
     */
    public LoginVerifier verifier(final Principal principal) {
        // Made up for a name that is known too: else the time that it takes would tell.
        final byte[] name = Utf8.bytes(principal.name());
        final int like = (Scram.hmac(maskKey, name)[0] & 0xFF) % iterations.length;
        final LoginVerifier nobody = LoginVerifier.ofNobody(name, maskKey, iterations[like]);
        final Entry known = entries.get(principal.name());
        return known == null ? nobody : known.verifier();
    }

    /**
     * With what the names begin that a principal may use at a gateway.
     *
     * @param principal a name
     * @return empty where it may use all
     */
    public NamePrefix prefix(final Principal principal) {
        final Entry known = entries.get(principal.name());
        return known == null ? NamePrefix.NONE : known.prefix();
    }

    @Override
    public String toString() {
        return "CredentialBook[principals=" + entries.size() + "]";
    }
}
