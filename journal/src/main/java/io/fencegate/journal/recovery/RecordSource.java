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
     * Looks at a later record of the same segment, without advancing. This may invalidate the bytes of earlier records.
     * A source without atomic batches need not implement it.
     *
     * @param distance from the record that {@link #next} last returned: 1 in the first call, and one more in each further
     *     call
     * @param record receives the record or a defect, as from {@link #next}
     * @return false if the segment's readable data ends before that record
     */
    default boolean peek(final int distance, final RecordView record) {
        throw new UnsupportedOperationException("cannot read a batch: file=" + file());
    }

    /**
     * Puts back the record that {@link #next} last returned, as if it had not been read. It is called only for an intact
     * record whose batch continues, so a source without atomic batches need not implement it.
     */
    default void unread() {
        throw new UnsupportedOperationException("cannot read a batch: file=" + file());
    }

    /**
     * Scans a generation for records after the last intact one that {@link #next} returned, that is, after a hole or
     * damage.
     *
     * @param generation a generation that has been read
     * @param handler receives the records whose checksums match
     */
    void salvage(long generation, RecordHandler handler);
}
