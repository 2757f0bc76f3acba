package io.fencegate.client.replay;

/**
 * How far a following replay has read the journal, including the records of other resources. Retention keeps no record
 * of a deleted resource, so only this position can show after a reconnect that nothing was missed.
 *
 * <p>Runs on the client's thread.
 */
final class FollowerCursor {
    private final boolean startsAtLast;
    private long position;

    /** The generation of the gateway that reported the position; 0 before the first report. */
    private long generation;

    private long startPosition;
    private long startGeneration;

    FollowerCursor(final ReplayRange range) {
        startsAtLast = range.startsAtLast();
    }

    /** Applies a progress report from a gateway whose journal ends at {@code positionEnd}. */
    void advance(final long gatewayGeneration, final long positionRead, final long positionEnd) {
        if (!isSet() && startsAtLast) {
            startPosition = positionRead;
            startGeneration = gatewayGeneration;
        }
        // A journal that has become shorter assigns the lost positions again.
        startPosition = Math.min(startPosition, positionEnd);
        position = gatewayGeneration == generation
                ? Math.min(Math.max(position, positionRead), positionEnd)
                : positionRead;
        generation = gatewayGeneration;
    }

    boolean isSet() {
        return generation > 0;
    }

    /** Whether a record is older than the start that the gateway chose for {@link ReplayRange#followingFromLast}. */
    boolean isBeforeStart(final ReplayedRecord record) {
        return record.generation() <= startGeneration && record.position() <= startPosition;
    }

    /** Whether everything before a position has been read. */
    boolean reaches(final long positionFirst) {
        return isSet() && positionFirst - 1 <= position;
    }

    /**
     * Whether the records of a generation can have been read. A later generation may have reused the positions of lost
     * records.
     */
    boolean knows(final long recordGeneration) {
        return recordGeneration <= generation;
    }
}
