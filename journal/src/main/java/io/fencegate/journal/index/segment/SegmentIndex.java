package io.fencegate.journal.index.segment;

/**
 * The index of one segment. Its values are pairs of 32-bit numbers, each packed into a long.
 *
 * <p>An <i>entry</i> is a record's file offset and a value. A <i>run</i> is the entries with one of the {@link RunKeys},
 * in journal order. A <i>binding</i> is a record that may give a handle a name or a sender, or take it away: its key,
 * and its file offset.
 */
public interface SegmentIndex {
    /** Returns the index of a run's first entry and the number of its entries, or 0 if it has none. */
    long run(int key);

    /** Returns an entry. */
    long entry(int index);

    /** Returns the file offset of the first binding with a key after a file offset, or {@link IndexedSegment#END}. */
    int bindingAfter(int key, int fileOffset);

    /** Returns the file offset of the last binding with a key up to a file offset, or {@link IndexedSegment#END}. */
    int bindingUpTo(int key, int fileOffset);

    static long pair(final int high, final int low) {
        return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
    }

    static int high(final long pair) {
        return (int) (pair >> Integer.SIZE);
    }

    static int low(final long pair) {
        return (int) pair;
    }
}
