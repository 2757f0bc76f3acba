package io.fencegate.assembly.restore;

import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.backup.Manifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * What a restore needs besides the journal. Each host keeps it in {@code DIR/restore.info}, and a backup in its
 * manifest. Lines of other kinds are skipped. Immutable.
 *
 * <pre>
 *   crc 5f1c09aa
 *   host a:13110
 *   sequencer ...          a line of {@link SequencerRules}
 * </pre>
 *
 * @param hosts the cluster's hosts
 * @param rules the lines of {@link SequencerRules}; empty if they are unknown
 */
public record RestoreInfo(List<String> hosts, List<String> rules) {
    /** What an earlier release has left. */
    public static final RestoreInfo NONE = new RestoreInfo(List.of(), List.of());

    static final String NAME = "restore.info";

    private static final int LENGTH_MAX = 8 << 20;

    /**
     * Reads a data directory's file, or returns {@link #NONE} if there is none.
     *
     * @throws IOException if it is damaged or cannot be read
     */
    public static RestoreInfo read(final Path directory) throws IOException {
        final Path file = directory.resolve(NAME);
        if (Files.notExists(file)) {
            return NONE;
        }
        final String text = FileCopy.readStart(file, LENGTH_MAX);
        if (!text.equals(withChecksum(text.substring(text.indexOf('\n') + 1)))) {
            throw new IOException("the file is damaged: file=" + file);
        }
        final List<String> lines = text.lines().toList();
        return new RestoreInfo(valuesOf("host ", lines), valuesOf("sequencer ", lines));
    }

    /** Returns whether {@code fencegate server} has used a data directory. Its early releases left only their lock. */
    public static boolean isOfHost(final Path directory) {
        return Files.exists(directory.resolve(NAME))
                || Files.exists(directory.resolve("server.lock")) && Files.notExists(directory.resolve("up.lock"));
    }

    static RestoreInfo of(final Manifest manifest) {
        return new RestoreInfo(valuesOf("host ", manifest.cluster()), manifest.sequencer());
    }

    /** Returns the data directory that a journal belongs to, if it is a member's or a single gateway's. */
    public static Path homeOf(final Path journal) {
        final Path parent = journal.toAbsolutePath().normalize().getParent();
        final boolean isMember = parent.toString().matches(".*/gateway/node[^/]+");
        return isMember ? parent.getParent().getParent() : parent;
    }

    /** Returns the hosts as lines for a manifest. */
    public List<String> clusterLines() {
        return hosts.stream()
                .map(host -> "host " + host.replaceAll("[^!-~]", "?"))
                .toList();
    }

    void write(final Path directory) throws IOException {
        SyncedFile.replace(
                directory.resolve(NAME),
                withChecksum(
                        Stream.concat(clusterLines().stream(), rules.stream().map(line -> "sequencer " + line))
                                .map(line -> line + "\n")
                                .collect(Collectors.joining())));
    }

    private static List<String> valuesOf(final String prefix, final List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    private static String withChecksum(final String body) {
        final CRC32C crc = new CRC32C();
        crc.update(body.getBytes(StandardCharsets.ISO_8859_1));
        return "crc " + Long.toHexString(crc.getValue()) + "\n" + body;
    }
}
