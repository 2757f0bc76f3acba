package io.fencegate.storage.replay;

/**
 * Reports to a follower how far the journal has been read for it: once before the first record, and then at intervals.
 *
 * <p>The replay agent's thread; does not allocate.
 */
final class ProgressReporter {
    private static final long INTERVAL_NS = 100_000_000L;
    private static final long NOT_REPORTED = -1;

    private final ReplayPublisher publisher;
    private final long positionFrom;
    private final long generationTrimmed;
    private long reported = NOT_REPORTED;
    private long reportedNs;

    ProgressReporter(final ReplayPublisher publisher, final long positionFrom, final long generationTrimmed) {
        this.publisher = publisher;
        this.positionFrom = positionFrom;
        this.generationTrimmed = generationTrimmed;
    }

    /** Puts a report if one is due, and returns whether it did. The publisher must be flushed. */
    boolean report(final long positionRead, final long positionDurable, final long nowNs) {
        final long position = Math.min(positionRead, positionDurable);
        final boolean isDue = reported == NOT_REPORTED
                ? position >= Math.min(positionFrom - 1, positionDurable)
                : position > reported && nowNs - reportedNs >= INTERVAL_NS;
        if (isDue) {
            reported = position;
            reportedNs = nowNs;
            publisher.putProgress(position, positionDurable, generationTrimmed);
        }
        return isDue;
    }
}
