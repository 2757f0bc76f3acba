package io.fencegate.journal.index.segment;

/** The keys of the runs in a {@link SegmentIndex}, and the values of their entries. */
final class RunKeys {
    /** The seek points, each with its distance from the segment's first position. */
    static final int SEEK_POINTS = 0;

    private RunKeys() {}

    /** Returns the key of a handle's accepted writes, each with the run's payload bytes up to and including it. */
    static int ofWrites(final int handle) {
        return 2 * handle + 1;
    }

    /** Returns the key of a handle's {@linkplain SegmentRun#isReset resets}, which have no value. */
    static int ofResets(final int handle) {
        return 2 * handle + 2;
    }
}
