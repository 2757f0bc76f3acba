package io.fencegate.transport.driver.server;

import io.aeron.driver.Configuration;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.BitUtil;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongHashMap;

/**
 * Tracks each stream's term length, from its setup messages. A later setup message can only lower the value, because
 * the driver keeps the log buffer that it already has.
 *
 * <p>Not thread-safe. It stops allocating once its table has reached the maximum size.
 */
final class TermLengths {
    static final int UNKNOWN = 0;

    /** A log buffer has three terms, and any unauthenticated sender can make the driver allocate one. */
    private static final int LENGTH_MAX = 16 << 20;

    private static final int STREAMS_MAX = 1 << 14;

    private final Long2LongHashMap lengths = new Long2LongHashMap(UNKNOWN);

    /** Validates a setup message and records its term length. Returns false if it is invalid. */
    boolean onSetup(final SetupFlyweight setup) {
        final int length = setup.termLength();
        final int mtu = setup.mtuLength();
        if (length < LogBufferDescriptor.TERM_MIN_LENGTH
                || length > LENGTH_MAX
                || !BitUtil.isPowerOfTwo(length)
                || mtu <= DataHeaderFlyweight.HEADER_LENGTH
                || mtu > Configuration.MAX_UDP_PAYLOAD_LENGTH
                || setup.termOffset() < 0
                || setup.termOffset() > length
                || !BitUtil.isAligned(setup.termOffset(), FrameDescriptor.FRAME_ALIGNMENT)
                || setup.activeTermId() - setup.initialTermId() < 0) {
            return false;
        }
        final long key = Hashing.compoundKey(setup.streamId(), setup.sessionId());
        final long known = lengths.get(key);
        if (known == UNKNOWN && lengths.size() == STREAMS_MAX) {
            // Active streams are asked for a new setup message when their length is next needed.
            lengths.clear();
        }
        if (known == UNKNOWN || length < known) {
            lengths.put(key, length);
        }
        return true;
    }

    /** Returns a stream's term length in bytes, or {@link #UNKNOWN} if it was never recorded or has been evicted. */
    int of(final int streamId, final int sessionId) {
        return (int) lengths.get(Hashing.compoundKey(streamId, sessionId));
    }
}
