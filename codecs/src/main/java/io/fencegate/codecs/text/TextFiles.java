package io.fencegate.codecs.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** Reads the text files that people edit: settings, keys and credentials. Thread-safe. */
public final class TextFiles {
    /** Parsers keep objects for each line, so a limit on bytes alone would not bound their memory. */
    static final int LINES_MAX = 100_000;

    private TextFiles() {}

    /**
     * Reads a file, a pipe or a device of at most {@code lengthMax} bytes, and decodes it with {@link #decode}.
     *
     * @throws UnusableFileException if it is a directory, is too long or is not text
     */
    public static String read(final Path file, final int lengthMax) throws IOException {
        final String text = decode(readBytes(file, lengthMax));
        if (text.indexOf(0) >= 0) {
            throw new UnusableFileException("is not text: file=" + file + "; save it as UTF-8");
        }
        if (text.lines().limit(LINES_MAX + 1).count() > LINES_MAX) {
            throw new UnusableFileException("has too many lines: file=" + file + " linesMax=" + LINES_MAX);
        }
        return text;
    }

    /**
     * Reads a file, a pipe or a device without decoding it.
     *
     * @throws UnusableFileException if it is a directory or is too long
     */
    public static byte[] readBytes(final Path file, final int lengthMax) throws IOException {
        if (Files.isDirectory(file)) {
            throw new UnusableFileException("is a directory, not a file: file=" + file);
        }
        // A pipe or a device reports a size of 0, so the read has a limit too.
        if (Files.size(file) <= lengthMax) {
            try (InputStream in = Files.newInputStream(file)) {
                final byte[] bytes = in.readNBytes(lengthMax + 1);
                if (bytes.length <= lengthMax) {
                    return bytes;
                }
            }
        }
        throw new UnusableFileException(
                "is too long: file=" + file + " lengthMax=" + lengthMax + " bytes; check the path");
    }

    /**
     * Decodes UTF-16 if there is a byte order mark for it, else UTF-8, and Latin-1 for each line that is not valid
     * UTF-8.
     *
     * @return the lines, each ended by a line feed, without byte order marks
     */
    static String decode(final byte[] bytes) {
        final String raw = new String(bytes, StandardCharsets.ISO_8859_1);
        final boolean isUtf16 = raw.startsWith("\u00ff\u00fe") || raw.startsWith("\u00fe\u00ff");
        final Stream<String> lines = isUtf16
                ? new String(bytes, StandardCharsets.UTF_16).lines()
                : raw.lines().map(TextFiles::utf8IfValid);
        final StringBuilder text = new StringBuilder(bytes.length);
        // Concatenated files have a mark at the start of each part.
        lines.forEach(line -> text.append(line, line.startsWith("\ufeff") ? 1 : 0, line.length())
                .append('\n'));
        return text.toString();
    }

    private static String utf8IfValid(final String latin1) {
        final byte[] bytes = latin1.getBytes(StandardCharsets.ISO_8859_1);
        final String utf8 = new String(bytes, StandardCharsets.UTF_8);
        return Arrays.equals(bytes, utf8.getBytes(StandardCharsets.UTF_8)) ? utf8 : latin1;
    }
}
