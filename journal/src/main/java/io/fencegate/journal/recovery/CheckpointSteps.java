package io.fencegate.journal.recovery;

/**
 * The file operations that store a checkpoint, in a journal's directory or the simulator's memory. They run on the
 * thread that builds the checkpoint, concurrently with the gateway.
 */
public interface CheckpointSteps {
    /**
     * Installs a checkpoint atomically: after a crash it is either complete and synced, or the previous one still
     * applies.
     *
     * @param fenceLog the number of the first fence log file to replay after it
     * @param table the checkpoint's resources
     */
    void put(long fenceLog, Checkpoint checkpoint, FenceLedger table);

    /** Removes the checkpoints and fence log files whose numbers are below {@code fenceLog}. */
    void removeBelow(long fenceLog);
}
