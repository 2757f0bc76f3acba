package io.fencegate.storage.durability;

/** Receives the results of checkpoints and retention, to publish them. Called by the checkpoint agent's thread. */
public interface CheckpointCounters {
    /** Counts a checkpoint that failed and is postponed. */
    void countMissedCheckpoint();

    /**
     * Reports the size of the kept files.
     *
     * @param keptLength their total length in bytes
     * @param retainedLength the retention limit in bytes, or 0 if there is none
     */
    void kept(long keptLength, long retainedLength);
}
