package io.fencegate.app.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines are the same however the input arrives. */
class LineBatchesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1 << 20})
    void splitsAtLineFeeds(final int readLength) throws IOException {
        assertEquals(List.of(), lines("", readLength));
        assertEquals(List.of("", "abcd", "", "e"), lines("\nabcd\n\ne", readLength));
        assertEquals(List.of("a", "too long"), lines("a\nabcde\nb\n", readLength));
        assertEquals(List.of("too long"), lines("x".repeat(1 << 20), readLength));
        assertEquals(Collections.nCopies(100_000, "ab"), lines("ab\n".repeat(100_000), readLength));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1 << 20})
    void crlfEndsALineAndAByteOrderMarkIsSkipped(final int readLength) throws IOException {
        assertEquals(List.of("", "abcd", "e"), lines("\r\nabcd\r\ne\r", readLength));
        assertEquals(List.of("abcd", "\u00e9"), lines("\ufeffabcd\r\n\ufeff\u00e9\r\n", readLength));
        assertEquals(List.of(), lines("\ufeff", readLength));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1 << 20})
    void aCarriageReturnAloneIsRefused(final int readLength) throws IOException {
        assertEquals(List.of("carriage return"), lines("a\rb\r", readLength));
        assertEquals(List.of("carriage return"), lines("a\r".repeat(100), readLength));
        assertEquals(List.of("carriage return"), lines("a\rb\r", readLength, true, true));
        assertEquals(List.of("a", "carriage return"), lines("a\nb\r\r\nc\n", readLength));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE", "ISO-8859-1"})
    void anotherEncodingIsRefused(final String charset) throws IOException {
        for (final String text : List.of("a\u00e9\r\nb\r\n", "a\u00e9", "a\u00e9".repeat(100))) {
            assertEquals(List.of("not UTF-8"), lines(text.getBytes(charset), 1, true, false));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1 << 20})
    void bytesAreKeptOnRequest(final int readLength) throws IOException {
        assertEquals(
                List.of("\ufeff\r", "a\r\0", "too long"), lines("\ufeff\r\na\r\0\nabcd\r\n", readLength, false, false));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1 << 20})
    void theEndOfAPipeEndsNoLine(final int readLength) throws IOException {
        assertEquals(List.of(), lines("", readLength, true, true));
        assertEquals(List.of("a", "b"), lines("a\nb\r\n", readLength, true, true));
        assertEquals(List.of("a", "cut off"), lines("a\nb", readLength, true, true));
        assertEquals(List.of("cut off"), lines(new byte[] {'a', (byte) 0xC3}, readLength, true, true));
        assertEquals(List.of("cut off"), lines("a\r", readLength, true, true));
    }

    private static List<String> lines(final String text, final int readLength) throws IOException {
        return lines(text, readLength, true, false);
    }

    private static List<String> lines(
            final String text, final int readLength, final boolean isText, final boolean isPiped) throws IOException {
        return lines(text.getBytes(StandardCharsets.UTF_8), readLength, isText, isPiped);
    }

    private static List<String> lines(
            final byte[] input, final int readLength, final boolean isText, final boolean isPiped) throws IOException {
        final InputStream in = new ByteArrayInputStream(input) {
            @Override
            public int read(final byte[] bytes, final int offset, final int length) {
                return super.read(bytes, offset, Math.min(length, readLength));
            }
        };
        final LineBatches batches = new LineBatches(in, 4, isText, isPiped);
        final List<String> lines = new ArrayList<>();
        while (batches.nextBatch()) {
            final int before = lines.size();
            final int unread = in.available();
            batches.forEachRemaining(line -> lines.add(line.getStringWithoutLengthUtf8(0, line.capacity())));
            assertTrue(lines.size() - before <= LineBatches.LINES_MAX);
            assertEquals(unread, in.available(), "a batch must not wait for input");
        }
        try {
            batches.checkEnd("orders", lines.size() + 1, "nothing was written");
        } catch (final CommandException refused) {
            assertTrue(refused.getMessage().contains("--file"), refused.getMessage());
            lines.add(Stream.of("not UTF-8", "carriage return")
                    .filter(refused.getMessage()::contains)
                    .findFirst()
                    .orElse("cut off"));
            return lines;
        }
        if (batches.isLineTooLong()) {
            lines.add("too long");
        }
        return lines;
    }
}
