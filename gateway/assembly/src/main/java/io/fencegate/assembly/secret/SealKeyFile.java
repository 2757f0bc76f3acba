package io.fencegate.assembly.secret;

import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.client.login.SecretFile;
import io.fencegate.core.grant.SealKey;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The seal key file, a {@link SecretFile} with one key per line: 32 hexadecimal digits, the newest last. A line that
 * ends with {@code retired} holds a key that gateways no longer accept, but that a sequencer may still need to replay
 * its log. Lines that start with {@code #} are comments.
 *
 * <p>Thread-safe. A change replaces the file atomically.
 */
public final class SealKeyFile {
    private static final String RETIRED = "retired";

    /** A verifier ends with one of these, or with two during a rotation. */
    private static final Pattern STORED_KEY = Pattern.compile("\\$(\\p{XDigit}{64})");

    private final Path path;
    private final ReloadedFile file;

    /** One key and its line. */
    private record Entry(SealKey key, boolean isRetired, String text) {}

    /** Refers to a file, which is read each time its keys are requested. */
    public SealKeyFile(final Path path) {
        this.path = path;
        file = new ReloadedFile(path, SealKeyFile::read);
    }

    /** Returns whether the file exists. */
    public boolean exists() {
        return Files.exists(path);
    }

    /** Returns the file that {@code seal.key.file} names, if it is set. */
    public static Optional<SealKeyFile> configured(final Configuration configuration) {
        return configuration.get(Settings.SEAL_KEY_FILE).map(SealKeyFile::new);
    }

    /**
     * Returns the file of a sequencer or gateway that runs by itself. It is empty only if tokens are external and no
     * member is on another host, or if the operator has chosen to do without a key.
     *
     * @throws AssemblyException INVALID if a key is required, and none is configured
     */
    public static Optional<SealKeyFile> ofRole(final Configuration configuration) {
        final Optional<SealKeyFile> keys = configured(configuration);
        if (keys.isPresent() || !configuration.get(Settings.SEAL_REQUIRED)) {
            return keys;
        }
        final boolean isExternal = configuration.get(Settings.TOKENS_ISSUER).isExternal();
        if (!isExternal || hasRemoteMembers(configuration)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "seal.key.file is not set, and without a key "
                            + (isExternal ? "any host can copy the journal" : "a wrong token locks every holder out")
                            + "; create one with:"
                            + " fencegate keygen FILE, and set seal.key.file to it on every sequencer node and gateway."
                            + " To go on without a key, set seal.required=false");
        }
        return keys;
    }

    private static boolean hasRemoteMembers(final Configuration configuration) {
        return configuration.get(Settings.GATEWAY_MEMBERS).stream()
                .anyMatch(member -> !Listening.isLoopback(member.substring(0, member.lastIndexOf(':'))));
    }

    /**
     * Creates a file with a new random key, and returns the key.
     *
     * @throws AssemblyException INVALID if the file exists or cannot be written
     */
    public static SealKey create(final Path file) {
        final String digits = randomDigits();
        try {
            AtomicFile.create(file, digits + "\n");
            return SealKey.parse(digits);
        } catch (final FileAlreadyExistsException exists) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the file already exists, and keys are never overwritten: file=" + file
                            + "; choose another name, or add a key to it with --append");
        } catch (final IOException unwritable) {
            throw new AssemblyException(
                    FailureKind.INVALID, "cannot write the key: file=" + file + " reason=" + reason(unwritable));
        }
    }

    /**
     * Appends a new random key, and returns it.
     *
     * @throws AssemblyException INVALID if the file is missing, invalid or cannot be written
     */
    public SealKey append() {
        final String digits = randomDigits();
        final List<String> lines = lines();
        parse(lines);
        replace(Stream.concat(lines.stream(), Stream.of(digits)).toList());
        return SealKey.parse(digits);
    }

    /**
     * Marks a key as retired.
     *
     * @throws AssemblyException INVALID if the file has no such key, or no live key would remain
     */
    public void retire(final long fingerprint) {
        final List<String> lines = lines();
        final List<Entry> entries = parse(lines);
        checkRetirable(entries, fingerprint);
        final List<String> retiring = entries.stream()
                .filter(entry -> entry.key.fingerprint() == fingerprint && !entry.isRetired)
                .map(Entry::text)
                .toList();
        replace(lines.stream()
                .map(line -> retiring.contains(line) ? line + " " + RETIRED : line)
                .toList());
    }

    /** Throws what {@link #retire} would throw for this key, and changes nothing. */
    public void checkRetirable(final long fingerprint) {
        checkRetirable(entries(), fingerprint);
    }

    private void checkRetirable(final List<Entry> entries, final long fingerprint) {
        if (entries.stream().noneMatch(entry -> entry.key.fingerprint() == fingerprint)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the file has no such key: file=" + path + String.format(" fingerprint=%016x", fingerprint));
        }
        if (entries.stream().allMatch(entry -> entry.isRetired || entry.key.fingerprint() == fingerprint)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot retire the last key: file=" + path + String.format(" fingerprint=%016x", fingerprint)
                            + "; add another one first with: fencegate keygen --append '" + path + "'");
        }
    }

    /**
     * Reads the keys that are not retired, the newest last. There is at least one.
     *
     * @throws AssemblyException INVALID if the file is missing, has no live key, or is accessible to others
     */
    public List<SealKey> live() {
        return entries().stream()
                .filter(entry -> !entry.isRetired)
                .map(Entry::key)
                .toList();
    }

    /**
     * Reads every key: the retired ones first, then the others with the newest last.
     *
     * @throws AssemblyException INVALID as for {@link #live}
     */
    public List<SealKey> all() {
        final List<Entry> entries = entries();
        return Stream.concat(
                        entries.stream().filter(Entry::isRetired),
                        entries.stream().filter(entry -> !entry.isRetired))
                .map(Entry::key)
                .toList();
    }

    /**
     * Reads the stored key of each current secret of the operator, in hexadecimal. A key file has no operator, and
     * gives one empty string.
     *
     * @throws AssemblyException INVALID as for {@link #live}
     */
    public List<String> operatorKeys() {
        final List<String> lines = lines();
        parse(lines);
        final String text = ClusterSecret.KEY.whole(String.join("\n", lines));
        if (!ClusterSecret.is(text)) {
            return List.of("");
        }
        return ClusterSecret.PRINCIPAL
                .of(text)
                .lines()
                .filter(line -> line.startsWith(ClusterSecret.OPERATOR + ":"))
                .flatMap(line -> STORED_KEY.matcher(line).results())
                .map(key -> key.group(1))
                .toList();
    }

    private List<Entry> entries() {
        return parse(lines());
    }

    private List<String> lines() {
        return file.read().lines().map(String::strip).toList();
    }

    private static String read(final Path path) {
        try {
            return ClusterSecret.KEY.of(SecretFile.read(path, "key", PrivateFile.LENGTH_MAX));
        } catch (final IllegalArgumentException refused) {
            throw new AssemblyException(FailureKind.INVALID, refused.getMessage());
        } catch (final NoSuchFileException missing) {
            throw new AssemblyException(
                    FailureKind.INVALID, "no such key file: file=" + path + "; create one with: fencegate keygen FILE");
        } catch (final IOException unreadable) {
            throw new AssemblyException(
                    FailureKind.INVALID, "cannot read the key: file=" + path + " reason=" + reason(unreadable));
        }
    }

    private List<Entry> parse(final List<String> lines) {
        final List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            final String line = lines.get(i);
            if (isKey(line)) {
                entries.add(entry(line, i + 1));
            }
        }
        if (entries.stream().map(entry -> entry.key.fingerprint()).distinct().count() < entries.size()) {
            throw new AssemblyException(FailureKind.INVALID, "duplicate key in the key file: file=" + path);
        }
        if (entries.stream().allMatch(Entry::isRetired)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the key file has no live key: file=" + path + " reason="
                            + (entries.isEmpty() ? "it is empty" : "all keys are retired (" + entries.size() + ")"));
        }
        return entries;
    }

    private static boolean isKey(final String line) {
        return !line.isEmpty() && !line.startsWith("#");
    }

    /** Parses a line. An error message never shows any of its digits. */
    private Entry entry(final String line, final int number) {
        final boolean isRetired = line.endsWith(RETIRED);
        final String digits =
                isRetired ? line.substring(0, line.length() - RETIRED.length()).strip() : line;
        try {
            return new Entry(SealKey.parse(digits), isRetired, line);
        } catch (final IllegalArgumentException noKey) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "invalid key: file=" + path + " line=" + number + " reason=" + noKey.getMessage());
        }
    }

    private void replace(final List<String> lines) {
        try {
            AtomicFile.replace(path, ClusterSecret.KEY.whole(String.join("\n", lines) + "\n"));
        } catch (final IOException unwritable) {
            throw new AssemblyException(
                    FailureKind.INVALID, "cannot write the key: file=" + path + " reason=" + reason(unwritable));
        }
    }

    /** Returns a new key, as a line of the file. */
    public static String randomDigits() {
        final byte[] bytes = new byte[SealKey.LENGTH];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static String reason(final IOException failure) {
        return failure.getClass().getSimpleName() + ": " + failure.getMessage();
    }
}
