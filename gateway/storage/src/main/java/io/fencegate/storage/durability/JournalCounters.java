package io.fencegate.storage.durability;

/** Receives the journal's state periodically, to publish it in counters. Called by the segment agent's thread. */
public interface JournalCounters {
    /**
     * Reports the journal's state.
     *
     * @param position the position of the last record
     * @param syncedPosition the highest position known to be on disk
     * @param segment the segment being written, counted from 1 in each generation
     * @param reserveLength the bytes left for writes in the allocated segments
     * @param isDiskFull whether there is no space for the next segment
     */
    void journal(long position, long syncedPosition, int segment, long reserveLength, boolean isDiskFull);
}
