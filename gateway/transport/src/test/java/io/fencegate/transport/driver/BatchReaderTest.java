package io.fencegate.transport.driver;

import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_DATA;
import static io.aeron.protocol.HeaderFlyweight.HDR_TYPE_PAD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.aeron.protocol.DataHeaderFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

/** Which datagrams the reader handles, and which it leaves to Aeron. */
class BatchReaderTest {
    private static final int LENGTH = DataHeaderFlyweight.HEADER_LENGTH;
    private static final InetSocketAddress SOURCE = InetSocketAddress.createUnresolved("client", 1);

    private final Queue<byte[]> socket = new ArrayDeque<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(2 * BatchReader.LENGTH_MAX);
    private final List<Integer> handled = new ArrayList<>();
    private final CachedNanoClock clock = new CachedNanoClock();
    private final BatchReader reader = new BatchReader(
            this::read,
            type -> type == HDR_TYPE_DATA,
            (type, datagram, length, source) -> handled.add(new DataHeaderFlyweight(datagram).sessionId()),
            clock);

    @Test
    void aBacklogIsHandledInOrderUpToAnyOtherDatagramOrTheLast() {
        add(1, HDR_TYPE_DATA, LENGTH, 0);
        add(2, HDR_TYPE_DATA, LENGTH, 0);
        add(3, HDR_TYPE_DATA, LENGTH, 0);
        add(4, HDR_TYPE_DATA, 2 * LENGTH, 0);
        add(5, HDR_TYPE_PAD, LENGTH, 0);
        add(6, HDR_TYPE_DATA, LENGTH, 1);
        add(7, HDR_TYPE_DATA, LENGTH, 0);
        add(8, HDR_TYPE_DATA, LENGTH, 0);

        for (final int left : new int[] {1, 4, 5, 6, 8}) {
            assertEquals(SOURCE, reader.receive(buffer));
            assertEquals(left, new DataHeaderFlyweight(buffer).sessionId());
        }
        assertNull(reader.receive(buffer));
        assertEquals(List.of(2, 3, 7), handled);
    }

    @Test
    void afterASlowDutyCycleDataJoinsTheBatch() {
        add(1, HDR_TYPE_DATA, 2 * LENGTH, 0);
        add(2, HDR_TYPE_DATA, 2 * LENGTH, 0);
        add(3, HDR_TYPE_DATA, LENGTH, 0);
        add(4, HDR_TYPE_DATA, 3 * LENGTH, 0);
        add(5, HDR_TYPE_DATA, BatchReader.LENGTH_MAX + 1, 0);
        add(6, HDR_TYPE_DATA, 4 * LENGTH, 0);

        for (final int left : new int[] {1, 5, 6}) {
            clock.advance(BatchReader.SLOW_CYCLE_NS);
            assertEquals(SOURCE, reader.receive(buffer));
            assertEquals(left, new DataHeaderFlyweight(buffer).sessionId());
        }
        assertEquals(4 * LENGTH, buffer.position());
        assertEquals(List.of(2, 3, 4), handled);
    }

    @Test
    void aFloodDoesNotHoldUpTheDutyCycle() {
        for (int i = 0; i < 10 * BatchReader.BATCH_MAX; i++) {
            add(i, HDR_TYPE_DATA, LENGTH, 0);
        }
        reader.receive(buffer);
        assertNotNull(reader.receive(buffer));
        assertEquals(BatchReader.BATCH_MAX, handled.size());
    }

    private void add(final int sessionId, final int type, final int length, final int version) {
        final byte[] bytes = new byte[length];
        new DataHeaderFlyweight(ByteBuffer.wrap(bytes))
                .sessionId(sessionId)
                .headerType(type)
                .version((short) version);
        socket.add(bytes);
    }

    private InetSocketAddress read(final ByteBuffer into) {
        into.clear();
        if (socket.isEmpty()) {
            return null;
        }
        into.put(socket.remove());
        return SOURCE;
    }
}
