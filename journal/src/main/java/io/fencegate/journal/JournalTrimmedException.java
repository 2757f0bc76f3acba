package io.fencegate.journal;

/** What was to be read next is no part of the journal any more: retention has removed it. Nothing is damaged. */
public final class JournalTrimmedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long positionFirst;

    JournalTrimmedException(final long position, final long positionFirst) {
        super("TRIMMED: retention has removed the next record to read: position=" + position + " positionFirst="
                + positionFirst);
        this.positionFirst = positionFirst;
    }

    /** Where history begins now. @return position of the first record that can be read */
    public long positionFirst() {
        return positionFirst;
    }
}
