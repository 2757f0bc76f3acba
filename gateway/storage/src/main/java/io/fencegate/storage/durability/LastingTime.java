package io.fencegate.storage.durability;

import java.util.concurrent.TimeUnit;

/**
 * The wall clock for retention, which ignores forward steps at first. A clock set ahead by mistake would expire all
 * history irreversibly. So a step of over a minute counts only once it has lasted for the retention period or a day,
 * whichever is shorter.
 *
 * <p>One thread. Times are passed in, in nanoseconds.
 */
final class LastingTime {
    private static final long DOUBT_MAX_NS = TimeUnit.DAYS.toNanos(1);
    private static final long STEP_NS = TimeUnit.MINUTES.toNanos(1);

    private final long doubtNs;
    private long believedNs;
    private long doubtedNs;
    private boolean isDoubted;

    /**
     * Creates the clock.
     *
     * @param wallNs an epoch time that is known not to be in the future
     * @param steadyNs the monotonic clock's time
     * @param retainedNs the retention period
     */
    LastingTime(final long wallNs, final long steadyNs, final long retainedNs) {
        believedNs = wallNs - steadyNs;
        doubtNs = Math.min(retainedNs, DOUBT_MAX_NS);
    }

    /** Returns the epoch time without any forward step that is not trusted yet. */
    long at(final long wallNs, final long steadyNs) {
        final long toldNs = wallNs - steadyNs;
        if (toldNs - believedNs <= STEP_NS) {
            isDoubted = false;
            believedNs = toldNs;
        } else if (!isDoubted) {
            isDoubted = true;
            doubtedNs = steadyNs;
        } else if (steadyNs - doubtedNs >= doubtNs) {
            isDoubted = false;
            believedNs = toldNs;
        }
        return believedNs + steadyNs;
    }
}
