package io.fencegate.transport.driver.server;

import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.collections.Hashing;

/**
 * Remembers where the data of recent streams ends, to notice a gap or a repeat. It is a cache: an unknown stream, or a
 * new term, counts as in order.
 *
 * <p>Not thread-safe; does not allocate.
 */
final class StreamEnds {
    private static final int CAPACITY = 256;

    private final long[] keys = new long[CAPACITY];
    private final int[] termIds = new int[CAPACITY];
    private final int[] ends = new int[CAPACITY];

    /** Returns by how many bytes a packet starts before the end of its stream. That is negative after a gap. */
    int overlap(final DataHeaderFlyweight header) {
        final int slot = slot(header);
        return keys[slot] == key(header) && termIds[slot] == header.termId() ? ends[slot] - header.termOffset() : 0;
    }

    /** Notes a packet with frames of this total length. */
    void add(final DataHeaderFlyweight header, final int length) {
        final int slot = slot(header);
        ends[slot] = header.termOffset() + Math.max(length, overlap(header));
        keys[slot] = key(header);
        termIds[slot] = header.termId();
    }

    private static int slot(final DataHeaderFlyweight header) {
        return Hashing.hash(key(header), CAPACITY - 1);
    }

    private static long key(final DataHeaderFlyweight header) {
        return Hashing.compoundKey(header.streamId(), header.sessionId());
    }
}
