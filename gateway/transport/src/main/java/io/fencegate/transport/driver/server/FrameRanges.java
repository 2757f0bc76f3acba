package io.fencegate.transport.driver.server;

/**
 * The parts of a stream's latest terms that datagrams have filled. Aeron stores a datagram over another one, so a sender
 * could make the reader take a part of a payload for a frame, which nothing has validated.
 *
 * <p>It guards {@code TermRebuilder.insert}. No upstream issue is known.
 *
 * <p>Not thread-safe; does not allocate.
 */
final class FrameRanges {
    /** With more gaps than this, only datagrams that extend a range are accepted. The sender repeats the others. */
    static final int RANGES_MAX = 32;

    /** Aeron keeps this many terms of a stream. */
    private static final int TERMS = 3;

    private final long[] starts = new long[RANGES_MAX];
    private final long[] ends = new long[RANGES_MAX];

    /** Below the ID of every term that is accepted, so that their distances do not wrap around. */
    private final int baseTermId;

    private int highestTerm;
    private int count;

    FrameRanges(final int firstTermId) {
        baseTermId = firstTermId - TERMS;
    }

    /** Returns whether a range overlaps none that was added, and can be added. */
    boolean isFree(final int termId, final int termOffset, final int length) {
        final int term = termId - baseTermId;
        final long start = place(term, termOffset);
        // The last slots are for the starts of terms, without which a gap there could never be filled.
        boolean hasRoom = count < RANGES_MAX - (termOffset == 0 ? 0 : TERMS);
        for (int i = 0; i < count; i++) {
            if (start < ends[i] && starts[i] < start + length) {
                return false;
            }
            hasRoom |= start == ends[i] || start + length == starts[i];
        }
        return hasRoom && term >= 0 && term > highestTerm - TERMS;
    }

    /** Adds a range that {@link #isFree}. */
    void add(final int termId, final int termOffset, final int length) {
        highestTerm = Math.max(highestTerm, termId - baseTermId);
        long start = place(termId - baseTermId, termOffset);
        long end = start + length;
        for (int i = count - 1; i >= 0; i--) {
            final boolean isAdjacent = ends[i] == start || starts[i] == end;
            if (isAdjacent) {
                start = Math.min(start, starts[i]);
                end = Math.max(end, ends[i]);
            }
            if (isAdjacent || starts[i] < place(highestTerm - TERMS + 1, 0)) {
                count--;
                starts[i] = starts[count];
                ends[i] = ends[count];
            }
        }
        starts[count] = start;
        ends[count++] = end;
    }

    private static long place(final int term, final int termOffset) {
        return ((long) term << Integer.SIZE) + termOffset;
    }
}
