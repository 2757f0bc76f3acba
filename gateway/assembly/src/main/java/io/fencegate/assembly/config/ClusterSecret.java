package io.fencegate.assembly.config;

import io.fencegate.client.login.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The syntax of a cluster's secret file, which holds a key file, a credentials file and the operator's login. Each line
 * is a line of one of those, after a tag.
 *
 * <pre>
 *   fencegate-secret 1
 *   key 3b8f...
 *   principal admin:VERIFIER
 *   operator admin:SECRET
 * </pre>
 *
 * <p>A part is read with the lines of the others turned into comments, so line numbers stay, and so do those lines when
 * the part is changed. Thread-safe.
 */
public enum ClusterSecret {
    /** The lines of a seal key file. */
    KEY,
    /** The lines of a credentials file. */
    PRINCIPAL,
    /** The content of a login file. */
    OPERATOR_LOGIN;

    /** The principal whose login the file has. */
    public static final String OPERATOR = "admin";

    /** The first line that is not a comment. */
    public static final String HEADER = "fencegate-secret 1";

    private static final String HIDDEN = "#secret ";
    private static final int LENGTH_MAX = 16 << 20;
    private static final int EARLIER_VERSIONS_MAX = 32;

    /** Returns whether a text is that of a secret file. */
    public static boolean is(final String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !isComment(line))
                .findFirst()
                .equals(Optional.of(HEADER));
    }

    /** Returns the text of a secret file; empty for any other file, also one that is a pipe or cannot be read. */
    public static Optional<String> read(final Path file) {
        try {
            return Files.isRegularFile(file)
                    ? Optional.of(SecretFile.read(file, "secret", LENGTH_MAX)).filter(ClusterSecret::is)
                    : Optional.empty();
        } catch (final IOException | IllegalArgumentException reportedByItsReader) {
            return Optional.empty();
        }
    }

    /** Returns a hash of {@code cluster.secret.file} without its comments, or an empty string if there is none. */
    public static String fingerprint(final Configuration configuration) {
        return read(configuration).map(text -> digest(entriesOf(text))).orElse("");
    }

    /** Returns the text of {@code cluster.secret.file}, if there is one. */
    public static Optional<String> read(final Configuration configuration) {
        return configuration.get(Settings.CLUSTER_SECRET_FILE).flatMap(ClusterSecret::read);
    }

    /** Returns the number of this part's entries in a secret file's text. */
    public long count(final String text) {
        return entriesOf(text).stream().filter(line -> line.startsWith(tag())).count();
    }

    /**
     * Returns the fingerprints of a text and of its versions before the latest principals were added, each with the
     * principals that it lacks.
     */
    public static Map<String, List<String>> earlierVersions(final String text) {
        final List<String> entries = new ArrayList<>(entriesOf(text));
        final List<String> lacking = new ArrayList<>();
        final Map<String, List<String>> versions = new HashMap<>(Map.of(digest(entries), List.of()));
        for (int i = entries.size() - 1; i >= 0 && lacking.size() < EARLIER_VERSIONS_MAX; i--) {
            if (entries.get(i).startsWith(PRINCIPAL.tag())) {
                lacking.add(
                        0, entries.remove(i).substring(PRINCIPAL.tag().length()).split(":", 2)[0]);
                versions.put(digest(entries), List.copyOf(lacking));
            }
        }
        return versions;
    }

    private static List<String> entriesOf(final String text) {
        return text.lines().map(String::strip).filter(line -> !isComment(line)).toList();
    }

    private static String digest(final List<String> entries) {
        final String text = String.join("\n", entries);
        try {
            final byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, Long.BYTES);
        } catch (final NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns an entry of this part as a secret file stores it, with its tag and a newline. */
    public String line(final String content) {
        return tag() + content + "\n";
    }

    /** Returns this part of a secret file's text, and any other text as it is. */
    public String of(final String text) {
        if (!is(text)) {
            return text;
        }
        return text.lines()
                .map(String::strip)
                .map(line -> isComment(line) ? line : visible(line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the whole text for a changed result of {@link #of}. */
    public String whole(final String part) {
        if (part.lines().noneMatch((HIDDEN + HEADER)::equals)) {
            return part;
        }
        return part.lines()
                .map(line -> line.startsWith(HIDDEN)
                        ? line.substring(HIDDEN.length())
                        : isComment(line) ? line : tag() + line)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** A line with an unknown tag stays visible, so that the part's reader reports it. */
    private String visible(final String line) {
        for (final ClusterSecret part : values()) {
            if (line.startsWith(part.tag())) {
                return part == this ? line.substring(tag().length()).strip() : HIDDEN + line;
            }
        }
        return line.equals(HEADER) ? HIDDEN + line : "?" + line;
    }

    private String tag() {
        return (this == OPERATOR_LOGIN ? "operator" : name().toLowerCase(Locale.ROOT)) + " ";
    }

    private static boolean isComment(final String line) {
        return line.isBlank() || line.startsWith("#");
    }
}
