package io.fencegate.app.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.codecs.WireLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on the input of {@code write --atomic}, and the offsets that options accept. */
class AtomicInputTest {
    private final AtomicInput input = new AtomicInput("orders", Json.object());

    @Test
    void lineEndsDoNotCountTowardsTheLimit() throws IOException {
        final byte[] full = ("x".repeat(64 << 10) + "\r\n").repeat(16).getBytes(StandardCharsets.US_ASCII);
        assertEquals(
                16, input.readLines(linesOf(new ByteArrayInputStream(full))).size());
    }

    @ParameterizedTest(name = "lines of {0} bytes: {1}")
    @CsvSource({
        "0, line=1001 batchCountMax=1000; nothing was written; split the input into several batches",
        "2048, line=513 batchLengthMax=1048576; nothing was written; split the input into several batches",
        "2000000000, line=1 payloadLengthMax=65536; nothing was written; split that record into shorter ones"
    })
    void anEndlessInputIsRefusedAtTheLineThatExceedsALimit(final int lineLength, final String expected) {
        final InputStream endless = new InputStream() {
            private long count;

            @Override
            public int read() {
                assertTrue(count < 2 << 20, "read far beyond the limit");
                return ++count % (lineLength + 1) == 0 ? '\n' : 'x';
            }
        };
        final CommandException refused = assertThrows(CommandException.class, () -> input.readLines(linesOf(endless)));
        assertTrue(refused.getMessage().contains(expected), refused.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "1,000", "1.0", "1e3", "0x10", "null", "9223372036854775808"})
    void anOffsetThatCouldBeMisreadIsRefused(final String text) {
        assertThrows(CommandException.class, () -> Formats.parseOffset("--if-next", text));
    }

    @Test
    void anOffsetIsDecimalAndMayHaveBlanksAroundIt() {
        assertEquals(10, Formats.parseOffset("--if-next", " 010\r"));
    }

    private static LineBatches linesOf(final InputStream in) {
        return new LineBatches(in, WireLimits.PAYLOAD_LENGTH_MAX, true, true);
    }
}
