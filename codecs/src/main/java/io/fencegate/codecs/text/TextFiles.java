package io.fencegate.codecs.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Reads the text files that people edit: settings, keys and credentials. Thread-safe. */
public final class TextFiles {
    /** Parsers keep objects for each line, so a limit on bytes alone would not bound their memory. */
    static final int LINES_MAX = 100_000;

    private TextFiles() {}

    /**
     * Reads UTF-8 from a file, a pipe or a device of at most {@code lengthMax} bytes.
     *
     * @return the lines, each ended by a line feed, without byte order marks
     * @throws UnusableFileException if it is a directory, is too long or is not text in UTF-8
     */
    public static String read(final Path file, final int lengthMax) throws IOException {
        final ByteBuffer bytes = ByteBuffer.wrap(readBytes(file, lengthMax));
        final String text;
        try {
            text = StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (final CharacterCodingException malformed) {
            throw notText(file, new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8));
        }
        if (text.indexOf(0) >= 0) {
            throw notText(file, text.substring(0, text.indexOf(0)));
        }
        if (text.lines().limit(LINES_MAX + 1).count() > LINES_MAX) {
            throw new UnusableFileException("has too many lines: file=" + file + " linesMax=" + LINES_MAX);
        }
        // Concatenated files have a mark at the start of each part.
        return text.lines()
                .map(line -> line.substring(line.startsWith("\ufeff") ? 1 : 0) + '\n')
                .collect(Collectors.joining());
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

    private static UnusableFileException notText(final Path file, final String textBefore) {
        final long line = (textBefore + '?').lines().count();
        return new UnusableFileException("is not text in UTF-8: file=" + file + " line=" + line
                + "; if it is in UTF-16 or Latin-1, save it as UTF-8");
    }
}
