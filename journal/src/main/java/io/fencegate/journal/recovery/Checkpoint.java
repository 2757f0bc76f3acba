package io.fencegate.journal.recovery;

/**
 * The point in the journal and fence log that a checkpoint covers. A checkpoint is written only after the
 * journal is synced up to its position.
 *
 * <p>Immutable.
 *
 * @param generationLast the highest generation ever started, or 0; if greater than {@code generation}, that
 *     generation's records after the position are void
 * @param generation the generation of the last record covered, or 0
 * @param position that record's position, or 0
 * @param locator that record's segment and offset
 * @param crc that record's checksum
 * @param syncedPosition the highest position known to be on disk
 * @param entryOffset the offset of the first fence log entry to replay
 * @param floor the token floor, or 0 if there is none
 * @param resources the number of resources in the checkpoint
 */
public record Checkpoint(
        long generationLast,
        long generation,
        long position,
        long locator,
        int crc,
        long syncedPosition,
        long entryOffset,
        long floor,
        int resources) {
    private static final long RECORDS_AFTER_MIN = 500_000;

    /** The checkpoint of an empty journal. */
    public static final Checkpoint NONE = new Checkpoint(0, 0, 0, 0, 0, 0, 0, 0, 0);

    /**
     * Creates a starting point just after a record, with no resource state.
     *
     * @param record the last record to skip
     * @return the starting point
     */
    public static Checkpoint behind(final RecordView record) {
        return new Checkpoint(
                record.generation(),
                record.generation(),
                record.position(),
                record.locator(),
                record.crc(),
                record.syncedPosition(),
                0,
                0,
                0);
    }

    /**
     * Checks whether enough records follow this checkpoint to justify a new one.
     *
     * @param syncedPosition the journal's current synced position
     * @return true if at least 500,000 synced records follow, and at least as many as there are resources
     */
    public boolean isOverdue(final long syncedPosition) {
        return syncedPosition - position >= Math.max(RECORDS_AFTER_MIN, resources);
    }

    /** {@return whether a newer generation starts after this checkpoint's position} */
    public boolean isEndOfGeneration() {
        return generationLast > generation;
    }
}
