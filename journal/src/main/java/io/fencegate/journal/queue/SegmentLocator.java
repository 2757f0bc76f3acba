package io.fencegate.journal.queue;

/**
 * Packs and unpacks a record's locator: its segment within the generation, and its offset in that segment's file. A
 * locator never changes while the record is retained.
 * <pre>
 *    63                        32 31                          0
 *   +----------------------------+-----------------------------+
 *   |  number of the segment     |  offset of the document     |
 *   +----------------------------+-----------------------------+
 * </pre>
 */
public final class SegmentLocator {
    private static final long OFFSET_MASK = 0xFFFF_FFFFL;

    private SegmentLocator() {}

    /** Returns the locator for a segment number, from 1, and a document offset below 4 GiB. */
    public static long of(final int segment, final long offset) {
        return (long) segment << Integer.SIZE | offset;
    }

    /** Returns a key that identifies a segment across generations. */
    public static long key(final long generation, final int segment) {
        return generation << Integer.SIZE | segment;
    }

    /** Returns a locator's segment number. */
    public static int segment(final long locator) {
        return (int) (locator >>> Integer.SIZE);
    }

    /** Returns the offset of a locator's document, in bytes. */
    public static long offset(final long locator) {
        return locator & OFFSET_MASK;
    }
}
