package io.fencegate.journal.recovery;

/**
 * The file operations of start-up, on a journal's directory or the simulator's memory. They run on the thread that
 * opens the journal, in the order of {@link StartOrder}. If a step throws, no later one runs.
 */
public interface StartSteps {
    /**
     * Syncs the records that recovery read, which may exist only in the page cache.
     *
     * @param generation the generation in which recovery ended, or 0; older ones were synced when it started
     */
    void syncRecovered(long generation);

    /**
     * Replaces the checkpoint and the fence log with a new checkpoint and an empty log. After a crash, either the old
     * or the new files apply, complete. The new ones are synced when this returns.
     *
     * @param checkpoint covers everything recovered, and names the generation to be written
     * @param table the checkpoint's resources
     */
    void replaceFenceLog(Checkpoint checkpoint, FenceLedger table);

    /**
     * Creates the segment to append to: the first of a new generation, or the next of a continued one.
     *
     * @param position the position of the last recovered record
     * @param crc that record's checksum
     */
    void makeGeneration(long generation, long position, int crc);

    /** Appends the generation's first record, with the token floor or 0. */
    void appendGenerationStarted(long floor);

    /**
     * Journals a fence that only the fence log held.
     *
     * @param resource a reused view, valid only during this call
     */
    void appendFence(FenceState resource);

    /** Journals a reclaim that only the fence log held. Steps for a journal without reclaims need not implement it. */
    default void appendReclaim(final int handle, final long token) {
        throw new UnsupportedOperationException("cannot journal a reclaimed fence: handle=" + handle);
    }

    /** Syncs the generation's records, files and directories. */
    void syncGeneration();
}
