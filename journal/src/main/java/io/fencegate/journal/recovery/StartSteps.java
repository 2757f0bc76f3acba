package io.fencegate.journal.recovery;

/**
 * What a start does to the disk, step by step: a journal's directory, or a simulator's memory. A step that throws is the
 * last one. The thread that opens the journal.
 */
public interface StartSteps {
    /**
     * Brings to disk what recovery read: records may have been in the page cache only.
     *
     * @param generation that recovery ended in, 0 if there is none; older ones were on disk when it began
     */
    void syncRecovered(long generation);

    /**
     * Puts a checkpoint and an empty fence log behind it in the old ones' place: either the old or the new ones are there,
     * whole, whatever happens, and the new ones are on disk afterwards.
     *
     * @param checkpoint that tells all that was recovered, and the generation that begins
     * @param ledger that holds its resources
     */
    void replaceFenceLog(Checkpoint checkpoint, FenceLedger ledger);

    /**
     * Makes the place of a generation. Nothing is there yet: its number was never used.
     *
     * @param generation that begins
     * @param position behind which its first record stands
     * @param crc of the record before that one
     */
    void makeGeneration(long generation, long position, int crc);

    /**
     * Appends the generation's first record.
     *
     * @param floor least fence of every resource, 0 for none
     */
    void appendGenerationStarted(long floor);

    /**
     * Journals a fence.
     *
     * @param resource whose fence only the fence log knew; borrowed
     */
    void appendFence(FenceState resource);

    /**
     * Journals a reclaim that only the fence log held. Steps for a journal without reclaims need not implement it.
     *
     * @param handle that became vacant
     * @param token of its fence
     */
    default void appendReclaim(final int handle, final long token) {
        throw new UnsupportedOperationException("cannot journal a reclaimed fence: handle=" + handle);
    }

    /** Brings the generation to disk: records, files and the names that lead to them. */
    void syncGeneration();
}
