package io.fencegate.client.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.testsupport.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a client says that it listens. */
@Timeout(60)
class EgressChannelTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "aeron:ipc",
                "aeron:udp?endpoint=127.0.0.1:0",
                "aeron:udp?endpoint=[::1]:0",
                "aeron:udp?endpoint=localhost:0"
            })
    void whatHasNoNameIsSaidAtOnce(final String channel) {
        assertEquals(channel, new EgressChannel(channel, "0=127.0.0.1:9000").poll());
    }

    @ParameterizedTest
    @CsvSource({
        "aeron:udp?endpoint=LOCALHOST:0, aeron:udp?endpoint=127.0.0.1:0",
        "aeron:udp?endpoint=no-such-host.invalid:0, aeron:udp?endpoint=no-such-host.invalid:0"
    })
    void aNameIsLookedUpForEachConnection(final String channel, final String expected) {
        final EgressChannel egress = new EgressChannel(channel, "0=127.0.0.1:9000");
        for (int connection = 0; connection < 2; connection++) {
            Await.until(() -> egress.poll() != null);
            assertEquals(expected, egress.poll());
            egress.forget();
        }
    }

    @Test
    void aLookupThatRunsOutOfMemoryEnds() {
        final String channel = "aeron:udp?endpoint=client.test:0";
        final EgressChannel egress = new EgressChannel(channel, "0=127.0.0.1:9000", host -> {
            throw new OutOfMemoryError();
        });
        Await.until(() -> egress.poll() != null);
        assertEquals(channel, egress.poll());
    }

    @Test
    void whatIsNoChannelIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> new EgressChannel("nonsense", ""));
    }
}
