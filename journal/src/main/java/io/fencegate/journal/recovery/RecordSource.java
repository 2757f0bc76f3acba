package io.fencegate.journal.recovery;

/**
 * Supplies records to recovery, from a journal's directory or the simulator's memory. It reports damage, and leaves its
 * classification to the caller. Not thread-safe.
 */
public interface RecordSource {
    /**
     * Seeks past a checkpoint's last record, even if that record is damaged. Call it before any read. If the checkpoint
     * ends its generation, reading continues with {@link #nextGeneration}.
     *
     * @param checkpoint one whose position is at least 1
     * @param record receives the data stored at that record's locator, intact or not
     * @return false if that record's file is missing
     */
    boolean resume(Checkpoint checkpoint, RecordView record);

    /** Moves to the next higher generation. Returns false if there is none. */
    boolean nextGeneration();

    /** Returns the number of the generation being read, according to its directory name. */
    long generation();

    /** Returns the path of the file or directory being read, for error messages. */
    String file();

    /**
     * Reads this generation's next record, or a {@link RecordView.Kind#DEFECT} for undecodable data. A record with a
     * wrong checksum is still decoded.
     *
     * @return false at the end of what can be read sequentially
     */
    boolean next(RecordView record);

    /**
     * Scans a generation for records after the last intact one that {@link #next} returned, that is, after a hole or
     * damage.
     *
     * @param generation a generation that has been read
     * @param handler receives the records whose checksums match
     */
    void salvage(long generation, RecordHandler handler);
}
