package io.fencegate.codecs.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/** Decodes the text files that people edit: settings, keys and credentials. Pure functions; any thread. */
public final class TextFiles {
    private TextFiles() {}

    /**
     * Decodes UTF-16 if a byte order mark says so, else UTF-8, and Latin-1 for each line that is not valid UTF-8.
     *
     * @param bytes of a file
     * @return its lines, each ended by a line feed, without byte order marks
     */
    public static String decode(final byte[] bytes) {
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
