package io.fencegate.journal;

/** Public API: thrown when retention has removed the records to be read. The journal is not damaged. */
public final class JournalTrimmedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The oldest retained position. */
    private final long positionFirst;

    JournalTrimmedException(final long position, final long positionFirst) {
        super("TRIMMED: retention has removed the next record to read: position=" + position + " positionFirst="
                + positionFirst);
        this.positionFirst = positionFirst;
    }

    /** {@return the position of the oldest record that can still be read} */
    public long positionFirst() {
        return positionFirst;
    }
}
