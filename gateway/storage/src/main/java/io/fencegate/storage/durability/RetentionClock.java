package io.fencegate.storage.durability;

import java.util.concurrent.TimeUnit;

/**
 * The wall clock for retention, which ignores forward steps at first. A clock set ahead by mistake would expire all
 * history irreversibly. So a step of over a minute counts only once it has lasted for the retention period or a day,
 * whichever is shorter.
 *
 * <p>One thread. Times are passed in, in nanoseconds.
 */
final class RetentionClock {
    private static final long STEP_DELAY_MAX_NS = TimeUnit.DAYS.toNanos(1);
    private static final long STEP_NS = TimeUnit.MINUTES.toNanos(1);

    private final long stepDelayNs;
    private long trustedOffsetNs;
    private long stepSeenNs;
    private boolean isStepPending;

    /**
     * Creates the clock.
     *
     * @param wallNs an epoch time that is known not to be in the future
     * @param monotonicNs the monotonic clock's time
     * @param retainedNs the retention period
     */
    RetentionClock(final long wallNs, final long monotonicNs, final long retainedNs) {
        trustedOffsetNs = wallNs - monotonicNs;
        stepDelayNs = Math.min(retainedNs, STEP_DELAY_MAX_NS);
    }

    /** Returns the epoch time without any forward step that is not trusted yet. */
    long at(final long wallNs, final long monotonicNs) {
        final long offsetNs = wallNs - monotonicNs;
        if (offsetNs - trustedOffsetNs <= STEP_NS) {
            isStepPending = false;
            trustedOffsetNs = offsetNs;
        } else if (!isStepPending) {
            isStepPending = true;
            stepSeenNs = monotonicNs;
        } else if (monotonicNs - stepSeenNs >= stepDelayNs) {
            isStepPending = false;
            trustedOffsetNs = offsetNs;
        }
        return trustedOffsetNs + monotonicNs;
    }
}
