package io.fencegate.journal.backup;

import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Internal: lists the files of a whole backup. It is written last, and ends with its own checksum.
 *
 * @param journalId of the journal
 * @param position of the last record
 * @param files by path within the journal
 */
public record Manifest(long journalId, long position, Map<String, Content> files) {
    static final String FILE_NAME = "manifest";

    private static final HexFormat HEX = HexFormat.of();
    private static final String FORMAT = "fencegate-backup 1\n";
    private static final Pattern HEAD = Pattern.compile(FORMAT + "journalId ([0-9a-f]{16})\nposition (\\d{1,18})\n");
    private static final Pattern FILE =
            Pattern.compile("(?m)^file ([0-9a-f]{8}) (\\d{1,18}) (\\w[\\w.-]*(?:/\\w[\\w.-]*)*)$");

    /**
     * What a file holds.
     *
     * @param length in bytes
     * @param crc its CRC-32C
     */
    public record Content(long length, int crc) {}

    /**
     * Reads a backup's manifest.
     *
     * @param backup its directory
     * @return the manifest
     * @throws IOException if it cannot be read
     * @throws JournalCorruptException if it is missing or damaged
     */
    public static Manifest read(final Path backup) throws IOException {
        final Path file = backup.resolve(FILE_NAME);
        if (Files.notExists(file)) {
            throw new JournalCorruptException(file.toString(), 0, "the backup is incomplete: it has no manifest");
        }
        final String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        final String body = text.substring(0, Math.max(0, text.lastIndexOf("end ")));
        final Matcher head = HEAD.matcher(body);
        if (!text.equals(sealed(body)) || !head.lookingAt()) {
            throw new JournalCorruptException(
                    file.toString(), 0, "the manifest is incomplete, damaged or of a newer format");
        }
        final Map<String, Content> files = new LinkedHashMap<>();
        FILE.matcher(body)
                .results()
                .forEach(line -> files.put(
                        line.group(3),
                        new Content(Long.parseLong(line.group(2)), HexFormat.fromHexDigits(line.group(1)))));
        return new Manifest(HexFormat.fromHexDigitsToLong(head.group(1)), Long.parseLong(head.group(2)), files);
    }

    /** {@return the total length of the files} */
    public long length() {
        return files.values().stream().mapToLong(Content::length).sum();
    }

    /**
     * Writes and syncs the manifest.
     *
     * @param backup its directory
     * @throws IOException if that fails
     */
    public void write(final Path backup) throws IOException {
        final StringBuilder body =
                new StringBuilder(FORMAT + "journalId " + HEX.toHexDigits(journalId) + "\nposition " + position + "\n");
        files.forEach((path, content) ->
                body.append("file " + HEX.toHexDigits(content.crc) + " " + content.length + " " + path + "\n"));
        FileCopy.write(backup.resolve(FILE_NAME), sealed(body.toString()).getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String sealed(final String body) {
        final CRC32C crc = new CRC32C();
        crc.update(body.getBytes(StandardCharsets.ISO_8859_1));
        return body + "end " + HEX.toHexDigits((int) crc.getValue()) + "\n";
    }
}
