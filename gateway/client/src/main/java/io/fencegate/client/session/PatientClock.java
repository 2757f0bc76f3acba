package io.fencegate.client.session;

import java.util.concurrent.TimeUnit;

/**
 * A pause-tolerant clock for timeouts. It adds up the intervals between readings of the monotonic clock, and counts
 * each as at most a second. A process that was paused for a minute thus does not time out a call whose response may
 * already be in its buffers.
 *
 * <p>Not thread-safe.
 */
public final class PatientClock {
    /** The longest interval that counts in full, in nanoseconds. */
    public static final long STEP_MAX_NS = TimeUnit.SECONDS.toNanos(1);

    private long realNs;
    private long timeNs;

    /** Creates a clock at time 0. {@code realNs} is the current time of the monotonic clock. */
    public PatientClock(final long realNs) {
        this.realNs = realNs;
    }

    /** Takes a reading of the monotonic clock, and returns this clock's time in nanoseconds, which never decreases. */
    public long advance(final long nowNs) {
        final long step = nowNs - realNs;
        realNs = nowNs;
        if (step > 0) {
            timeNs += Math.min(step, STEP_MAX_NS);
        }
        return timeNs;
    }
}
