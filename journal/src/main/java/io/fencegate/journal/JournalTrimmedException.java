package io.fencegate.journal;

/** Public API: thrown when retention has removed the records to be read. The journal is not damaged. */
public final class JournalTrimmedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The first position that could not be read. */
    private final long position;

    /** The oldest retained position. */
    private final long positionFirst;

    JournalTrimmedException(final long position, final long positionFirst) {
        super("TRIMMED: retention has removed the next record to read: position=" + position + " positionFirst="
                + positionFirst);
        this.position = position;
        this.positionFirst = positionFirst;
    }

    /** {@return the position of the first record that could not be read} */
    public long position() {
        return position;
    }

    /** {@return the position of the oldest record that can still be read} */
    public long positionFirst() {
        return positionFirst;
    }
}
