package io.fencegate.app.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
    void crlfEndsALineUnlessItIsKept(final int readLength) throws IOException {
        assertEquals(List.of("", "abcd", "a\rb\r", "e\r"), lines("\r\nabcd\r\na\rb\r\r\ne\r", readLength));
        assertEquals(List.of("too long"), lines("abcd\r", readLength));
        assertEquals(List.of("a\r", "too long"), lines("a\r\nabcd\r\n", readLength, true, false));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1 << 20})
    void theEndOfAPipeEndsNoLine(final int readLength) throws IOException {
        assertEquals(List.of(), lines("", readLength, false, true));
        assertEquals(List.of("a", "b"), lines("a\nb\r\n", readLength, false, true));
        assertEquals(List.of("a", "cut off"), lines("a\nb", readLength, false, true));
        assertEquals(List.of("cut off"), lines("a\r", readLength, false, true));
    }

    private static List<String> lines(final String text, final int readLength) throws IOException {
        return lines(text, readLength, false, false);
    }

    private static List<String> lines(
            final String text, final int readLength, final boolean keepsCr, final boolean isPiped) throws IOException {
        final InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public int read(final byte[] bytes, final int offset, final int length) {
                return super.read(bytes, offset, Math.min(length, readLength));
            }
        };
        final LineBatches batches = new LineBatches(in, 4, keepsCr, isPiped);
        final List<String> lines = new ArrayList<>();
        while (batches.nextBatch()) {
            final int before = lines.size();
            final int unread = in.available();
            batches.forEachRemaining(line -> lines.add(line.getStringWithoutLengthUtf8(0, line.capacity())));
            assertTrue(lines.size() - before <= LineBatches.LINES_MAX);
            assertEquals(unread, in.available(), "a batch must not wait for input");
        }
        if (batches.isLineTooLong()) {
            lines.add("too long");
        } else if (batches.isLineCutOff()) {
            lines.add("cut off");
        }
        return lines;
    }
}
