package io.fencegate.storage.replay;

/**
 * Decides when to index while nobody reads: in batches, and after a burst of writes rather than during it. On a host
 * with few cores, indexing takes its time from the writers.
 */
final class IndexSchedule {
    static final long INTERVAL_NS = 100_000_000L;

    /** A burst is indexed anyway once it has lasted this long, because the first reader waits for the backlog. */
    static final long BURST_MAX_NS = 1_000_000_000L;

    /** Records that are closer than this on average are a burst. */
    private static final long BURST_GAP_NS = 10_000L;

    private long checkedNs;
    private long positionChecked;
    private long calmNs;

    IndexSchedule(final long nowNs, final long position) {
        checkedNs = nowNs;
        calmNs = nowNs;
        positionChecked = position;
    }

    /** Returns whether to index now, given the position of the journal's last record. */
    boolean isDue(final long nowNs, final long position) {
        if (nowNs - checkedNs < INTERVAL_NS) {
            return false;
        }
        final boolean isBurst = position - positionChecked > (nowNs - checkedNs) / BURST_GAP_NS;
        checkedNs = nowNs;
        positionChecked = position;
        if (!isBurst) {
            calmNs = nowNs;
        }
        return !isBurst || nowNs - calmNs > BURST_MAX_NS;
    }
}
