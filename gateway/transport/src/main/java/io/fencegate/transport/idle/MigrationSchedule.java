package io.fencegate.transport.idle;

/**
 * Decides when a thread that shares its core sleeps instead of yielding. A client and a server that yield to each other
 * stay on one core while another is idle, because the kernel looks for an idle core mainly when a thread wakes up. The
 * sleeps become rare if they do not help.
 *
 * <p>Not thread-safe; does not allocate.
 */
final class MigrationSchedule {
    static final int INTERVAL_MIN = 16;
    static final int INTERVAL_MAX = 256;

    private int interval = INTERVAL_MIN;
    private int sharedWaits;

    /** Counts one wait, and returns whether it should begin with a short sleep. */
    boolean shouldSleep(final boolean isCoreShared) {
        if (!isCoreShared) {
            sharedWaits = 0;
            interval = Math.max(interval - 1, INTERVAL_MIN);
            return false;
        }
        if (++sharedWaits < interval) {
            return false;
        }
        sharedWaits = 0;
        interval = Math.min(2 * interval, INTERVAL_MAX);
        return true;
    }
}
