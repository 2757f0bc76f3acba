package io.fencegate.transport.driver;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Thins out the heartbeats of idle streams, each of which wakes its receiver. Aeron sends ten a second. The first ones
 * after a message reveal its loss, and all are needed to find a receiver again that has gone silent. The others only
 * keep an image alive.
 *
 * <p>Aeron's interval is the constant {@code PUBLICATION_HEARTBEAT_TIMEOUT_NS}. No upstream issue is known.
 *
 * <p>Runs on the driver's sender thread; allocates only for a new publication.
 */
final class HeartbeatFilter {
    /** A receiver sends a status message every 200 ms. */
    static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int HEARTBEATS_PER_TIMEOUT = 10;

    private final Long2ObjectHashMap<Stream> streams = new Long2ObjectHashMap<>();
    private final long intervalMaxNs;

    private static final class Stream {
        final LongSupplier statusNs;
        long place = -1;
        long firstNs;
        long dueNs;

        Stream(final LongSupplier statusNs) {
            this.statusNs = statusNs;
        }
    }

    HeartbeatFilter(final long livenessTimeoutNs) {
        intervalMaxNs = livenessTimeoutNs / HEARTBEATS_PER_TIMEOUT;
    }

    /** Adds a stream with one receiver. {@code statusNs} is the time of that receiver's last status message. */
    void add(final long key, final LongSupplier statusNs) {
        streams.put(key, new Stream(statusNs));
    }

    void remove(final long key) {
        streams.remove(key);
    }

    /** Returns whether a frame without a payload is a heartbeat that need not be sent. */
    boolean drops(final ByteBuffer frame, final long nowNs) {
        final boolean isHeartbeat = Frames.type(frame, frame.position()) == HeaderFlyweight.HDR_TYPE_DATA
                && (frame.get(frame.position() + HeaderFlyweight.FLAGS_FIELD_OFFSET) & DataHeaderFlyweight.EOS_FLAG)
                        == 0;
        final Stream stream = isHeartbeat ? streams.get(Frames.key(frame)) : null;
        if (stream == null) {
            return false;
        }
        if (stream.place != Frames.place(frame) || nowNs - stream.statusNs.getAsLong() > SILENCE_NS) {
            stream.place = Frames.place(frame);
            stream.firstNs = nowNs;
        } else if (nowNs - stream.dueNs < 0) {
            return true;
        }
        stream.dueNs = nowNs + Math.min(2 * (nowNs - stream.firstNs), intervalMaxNs);
        return false;
    }
}
