package io.fencegate.journal.backup;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.journal.chain.ChainCheckpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Internal: lists the files of a complete backup. It is written last, and ends with its own checksum.
 *
 * @param position of the last record
 * @param files by path within the journal
 * @param sequencer the sequencer's rules as lines of printable ASCII, which releases that do not know them skip
 * @param timeMs when the backup was made, since the Unix epoch; 0 if its release did not record that
 * @param cluster further lines for the restore of a cluster. Earlier releases skip these, but refuse the sequencer's
 *     rules if one of those is new to them.
 * @param chain the hash chain's checkpoint at the last record; none if the backup's release had no chain
 */
public record Manifest(
        long journalId,
        long position,
        Map<String, Content> files,
        List<String> sequencer,
        long timeMs,
        List<String> cluster,
        Optional<ChainCheckpoint> chain) {
    static final String FILE_NAME = "manifest";

    /** Enough for 200,000 segments. */
    private static final int LENGTH_MAX = 32 << 20;

    private static final HexFormat HEX = HexFormat.of();
    private static final String MAGIC = "fencegate-backup ";
    private static final String FORMAT = MAGIC + "1\n";
    private static final Pattern HEAD = Pattern.compile(FORMAT + "journalId ([0-9a-f]{16})\nposition (\\d{1,18})\n");
    private static final Pattern FILE =
            Pattern.compile("(?m)^file ([0-9a-f]{8}) (\\d{1,18}) (\\w[\\w.-]*(?:/\\w[\\w.-]*){0,8})$");
    private static final Pattern TIME = Pattern.compile("(?m)^time (\\d{1,18})$");
    private static final Pattern SEQUENCER = Pattern.compile("(?m)^sequencer ([ -~]+)$");
    private static final Pattern CLUSTER = Pattern.compile("(?m)^cluster ([ -~]+)$");
    private static final Pattern CHAIN = Pattern.compile("(?m)^chain ([ -~]+)$");

    /** A file's length in bytes and its CRC-32C. */
    public record Content(long length, int crc) {}

    /**
     * Reads the manifest in a backup's directory.
     *
     * @throws JournalCorruptException if it is missing, damaged or too long
     */
    public static Manifest read(final Path backup) throws IOException {
        final Path file = backup.resolve(FILE_NAME);
        if (Files.notExists(file)) {
            throw new JournalCorruptException(file.toString(), 0, "the backup is incomplete: it has no manifest");
        }
        if (!Files.isRegularFile(file)) {
            throw new JournalCorruptException(file.toString(), 0, "the manifest is not a regular file");
        }
        if (Files.size(file) > LENGTH_MAX) {
            throw new JournalCorruptException(file.toString(), 0, tooLong(Files.size(file)));
        }
        final String text = FileCopy.readStart(file, LENGTH_MAX);
        final String body = text.substring(0, Math.max(0, text.lastIndexOf("end ")));
        final Matcher head = HEAD.matcher(body);
        if (!text.equals(withChecksum(body)) || !head.lookingAt()) {
            throw new JournalCorruptException(
                    file.toString(), 0, "the manifest is incomplete, damaged or of a newer format");
        }
        final Map<String, Content> files = new LinkedHashMap<>();
        FILE.matcher(body)
                .results()
                .forEach(line -> files.put(
                        line.group(3),
                        new Content(Long.parseLong(line.group(2)), HexFormat.fromHexDigits(line.group(1)))));
        final Matcher time = TIME.matcher(body);
        return new Manifest(
                HexFormat.fromHexDigitsToLong(head.group(1)),
                Long.parseLong(head.group(2)),
                files,
                SEQUENCER.matcher(body).results().map(line -> line.group(1)).toList(),
                time.find() ? Long.parseLong(time.group(1)) : 0,
                CLUSTER.matcher(body).results().map(line -> line.group(1)).toList(),
                CHAIN.matcher(body).results().findFirst().flatMap(line -> ChainCheckpoint.parse(line.group(1))));
    }

    /** Returns whether a directory has a file that starts like a manifest, even if the rest is damaged. */
    public static boolean isIn(final Path backup) throws IOException {
        final Path file = backup.resolve(FILE_NAME);
        return Files.isRegularFile(file)
                && Files.isReadable(file)
                && FileCopy.readStart(file, MAGIC.length()).equals(MAGIC);
    }

    /** {@return the total length of the files} */
    public long length() {
        return files.values().stream().mapToLong(Content::length).sum();
    }

    /** Writes the manifest to a backup's directory, and syncs it. */
    public void write(final Path backup) throws IOException {
        final StringBuilder body =
                new StringBuilder(FORMAT + "journalId " + HEX.toHexDigits(journalId) + "\nposition " + position + "\n");
        body.append("time " + timeMs + "\n");
        files.forEach((path, content) ->
                body.append("file " + HEX.toHexDigits(content.crc) + " " + content.length + " " + path + "\n"));
        sequencer.forEach(line -> body.append("sequencer " + line + "\n"));
        cluster.forEach(line -> body.append("cluster " + line + "\n"));
        chain.ifPresent(checkpoint -> body.append("chain " + checkpoint + "\n"));
        final String text = withChecksum(body.toString());
        if (text.length() > LENGTH_MAX) {
            throw new IOException(tooLong(text.length()) + "; let retention remove segments");
        }
        FileCopy.write(backup.resolve(FILE_NAME), text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String tooLong(final long length) {
        return "the manifest is too long: length=" + length + " lengthMax=" + LENGTH_MAX;
    }

    private static String withChecksum(final String body) {
        return body + "end " + HEX.toHexDigits(Buffers.crc(StandardCharsets.ISO_8859_1.encode(body))) + "\n";
    }
}
