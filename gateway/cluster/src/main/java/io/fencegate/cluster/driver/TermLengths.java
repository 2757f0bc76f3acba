package io.fencegate.cluster.driver;

import io.aeron.driver.Configuration;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.BitUtil;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongHashMap;

/**
 * How long the terms of streams are, as their senders say at first. Whoever says it anew can make them shorter only: a driver keeps
 * the log that it has.
 *
 * <p>One thread; does not allocate once as many streams have been there as it keeps.
 */
final class TermLengths {
    static final int UNKNOWN = 0;

    /** A log has three terms, and any stranger has a driver make one. */
    private static final int LENGTH_MAX = 16 << 20;

    private static final int STREAMS_MAX = 1 << 14;

    private final Long2LongHashMap lengths = new Long2LongHashMap(UNKNOWN);

    /**
     * Learns of a stream.
     *
     * @param setup of its sender
     * @return false if no driver should have such a log
     */
    boolean learn(final SetupFlyweight setup) {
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
            // Those that are still there are asked again.
            lengths.clear();
        }
        if (known == UNKNOWN || length < known) {
            lengths.put(key, length);
        }
        return true;
    }

    /** The length of a stream's terms, in bytes. @return {@link #UNKNOWN} if its sender has not said it, or too long ago */
    int of(final int streamId, final int sessionId) {
        return (int) lengths.get(Hashing.compoundKey(streamId, sessionId));
    }
}
