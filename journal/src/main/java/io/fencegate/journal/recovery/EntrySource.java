package io.fencegate.journal.recovery;

/**
 * Supplies the fence log to recovery, from files or the simulator's memory: first the checkpoint's resources, then the
 * entries after it. It reports damage, and leaves its classification to the caller. Not thread-safe.
 */
public interface EntrySource {
    /** Returns the path of the file being read, for error messages. */
    String file();

    /** Returns the number of the file that the last entry came from; initially that of the first file. */
    long fileNumber();

    /** Returns the checkpoint that the resources belong to. */
    Checkpoint checkpoint();

    /** Returns the {@link FenceLedger#isNumbered()} of the table from which the checkpoint was written. */
    default boolean isNumbered() {
        return false;
    }

    /** Returns false if the offsets of the checkpoint's resources are only estimates. */
    default boolean hasOffsets() {
        return true;
    }

    /** Reads the checkpoint's next resource. Returns false at the end, or at a damaged one. */
    boolean nextResource(FenceState resource);

    /** Returns the highest synced offset in the slots, counted in bytes across all files. */
    long syncedOffset();

    /**
     * Reads the next entry. Damaged data is reported as a {@link EntryView.Kind#DEFECT}, and reading then continues
     * with the next intact entry.
     *
     * @return false if only preallocated space follows
     */
    boolean next(EntryView entry);
}
