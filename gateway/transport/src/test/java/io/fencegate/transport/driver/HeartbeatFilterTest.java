package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Aeron offers a heartbeat every 100 ms. */
class HeartbeatFilterTest {
    private final HeartbeatFilter filter = new HeartbeatFilter(TimeUnit.SECONDS.toNanos(10));
    private final ByteBuffer frame = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH);
    private final DataHeaderFlyweight heartbeat = new DataHeaderFlyweight(frame);
    private long nowNs;
    private long silenceNs;

    @BeforeEach
    void addStream() {
        heartbeat.sessionId(1).streamId(2).headerType(HeaderFlyweight.HDR_TYPE_DATA);
        filter.add(Frames.key(frame), () -> nowNs - silenceNs);
    }

    @Test
    void heartbeatsThinOutToOneASecondAfterEachMessage() {
        assertEquals(List.of(1, 2, 4, 10, 20, 30), sentOf(30));
        heartbeat.termOffset(64);
        assertEquals(List.of(1, 2, 4), sentOf(5));
    }

    @Test
    void aSilentReceiverGetsAll() {
        sentOf(30);
        silenceNs = HeartbeatFilter.SILENCE_NS + 1;
        assertEquals(List.of(1, 2, 3), sentOf(3));
    }

    @Test
    void theEndOfAStreamIsAlwaysSent() {
        sentOf(30);
        heartbeat.flags(DataHeaderFlyweight.BEGIN_END_AND_EOS_FLAGS);
        assertEquals(List.of(1, 2, 3), sentOf(3));
    }

    private List<Integer> sentOf(final int count) {
        final List<Integer> sent = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            if (!filter.drops(frame, nowNs)) {
                sent.add(number);
            }
        }
        return sent;
    }
}
