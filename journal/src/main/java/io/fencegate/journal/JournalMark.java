package io.fencegate.journal;

/**
 * Public API: a reader's position in a journal. Pass it to {@link Replay#after} to resume reading, even in another process.
 *
 * <p>Immutable.
 *
 * @param position the position of the last record read, or 0 if none was read
 * @param crc that record's checksum, used to detect rewritten history
 */
public record JournalMark(long position, int crc) {
    /** The mark before the first record. */
    public static final JournalMark BEGINNING = new JournalMark(0, 0);

    /**
     * Creates a mark.
     *
     * @param position the position of the last record read, or 0 if none was read
     * @param crc that record's checksum, used to detect rewritten history
     * @throws IllegalArgumentException if the position is negative
     */
    public JournalMark {
        if (position < 0) {
            throw new IllegalArgumentException("out of range: position=" + position + " min=0");
        }
    }
}
