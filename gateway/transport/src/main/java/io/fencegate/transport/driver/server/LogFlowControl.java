package io.fencegate.transport.driver.server;

import io.aeron.driver.Configuration;
import io.aeron.driver.MaxMulticastFlowControl;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Sends a Raft log as fast as the fastest follower takes it, but waits briefly for one that would otherwise fall too far
 * behind for retransmissions. Such a follower records nothing until its image times out and it catches up from the
 * archive. The waits take at most half of the time, so a follower that is dead or much slower is left behind.
 *
 * <p>It relies on {@code PublicationImage} accepting half a term beyond its last status message. No upstream issue is
 * known.
 *
 * <p>Runs on the driver's sender thread; does not allocate.
 */
public final class LogFlowControl extends MaxMulticastFlowControl {
    /** By how much the time spent waiting may exceed the rest. */
    static final long WAIT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(250);

    static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int FOLLOWERS_MAX = 8;

    private final Follower[] followers = new Follower[FOLLOWERS_MAX];
    private long fastestLimit;
    private long waitedNs;
    private long checkedNs;
    private boolean isWaiting;

    private static final class Follower {
        long receiverId;
        long limit;
        long heardNs;
        boolean isAwaited;
    }

    LogFlowControl() {
        Arrays.setAll(followers, any -> new Follower());
    }

    /** Installs it in the context of a node's driver, whose only stream with several receivers is the log. */
    public static void install(final MediaDriver.Context context) {
        context.multicastFlowControlSupplier((channel, streamId, registrationId) -> new LogFlowControl());
    }

    @Override
    public long onStatusMessage(
            final StatusMessageFlyweight status,
            final InetSocketAddress address,
            final long senderLimit,
            final int initialTermId,
            final int positionBitsToShift,
            final long nowNs) {
        final long position = LogBufferDescriptor.computePosition(
                status.consumptionTermId(), status.consumptionTermOffset(), positionBitsToShift, initialTermId);
        fastestLimit = Math.max(fastestLimit, position + status.receiverWindowLength());
        final Follower follower = followerOf(status.receiverId());
        if (follower != null) {
            follower.receiverId = status.receiverId();
            follower.limit = position + (1L << positionBitsToShift) / 2;
            follower.heardNs = nowNs;
            follower.isAwaited = (status.flags() & StatusMessageFlyweight.END_OF_STREAM_FLAG) == 0;
        }
        return limit(senderLimit, nowNs);
    }

    @Override
    public long onIdle(final long nowNs, final long senderLimit, final long senderPosition, final boolean isEos) {
        if (isWaiting) {
            waitedNs = Math.min(waitedNs + nowNs - checkedNs, WAIT_MAX_NS);
        } else if (waitedNs > 0) {
            waitedNs = Math.max(0, waitedNs - (nowNs - checkedNs));
        }
        checkedNs = nowNs;
        final long limit = senderLimit < fastestLimit ? limit(senderLimit, nowNs) : senderLimit;
        // The next frame can be longer than this driver's MTU, because a log keeps the MTU with which it was created.
        isWaiting = limit < fastestLimit && limit - senderPosition < Configuration.MAX_UDP_PAYLOAD_LENGTH;
        return limit;
    }

    private long limit(final long senderLimit, final long nowNs) {
        long limit = fastestLimit;
        for (final Follower follower : followers) {
            follower.isAwaited &= nowNs - follower.heardNs < SILENCE_NS && waitedNs < WAIT_MAX_NS;
            if (follower.isAwaited) {
                limit = Math.min(limit, follower.limit);
            }
        }
        return Math.max(limit, senderLimit);
    }

    /** Returns a receiver's entry, or else a free one, or else null. */
    private Follower followerOf(final long receiverId) {
        Follower free = null;
        for (final Follower follower : followers) {
            if (follower.receiverId == receiverId) {
                return follower;
            }
            free = follower.isAwaited ? free : follower;
        }
        return free;
    }
}
