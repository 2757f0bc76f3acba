package io.fencegate.journal.recovery;

/**
 * The result of recovery, and the work that it leaves for start-up. Immutable.
 *
 * @param checkpoint the checkpoint from which recovery started
 * @param end the end of the valid journal, from which the next checkpoint is derived
 * @param records the number of valid records read after {@code checkpoint}
 * @param unjournaled the number of handles whose fence or reclaim only the fence log holds; the new generation journals
 *     them
 * @param torn a description of the fence log's unsynced tail that was dropped, or null
 * @param cut the journal's damaged tail to truncate, or null
 * @param passed damage to the checkpoint's last record that was skipped because the next record chains to it, or null
 */
public record RecoveryPlan(
        Checkpoint checkpoint, Checkpoint end, long records, int unjournaled, String torn, Cut cut, Cut passed) {
    /** The plan for a new journal. */
    public static final RecoveryPlan NEW = new RecoveryPlan(Checkpoint.NONE, Checkpoint.NONE, 0, 0, null, null, null);

    /** Returns the generation to start, whose number was never used before. */
    public long generationNext() {
        return end.generationLast() + 1;
    }

    /** Returns a copy with the operator's token floor, or with the recovered one if that is higher. */
    public RecoveryPlan raisedTo(final long floor) {
        final Checkpoint raised = new Checkpoint(
                end.generationLast(),
                end.generation(),
                end.position(),
                end.locator(),
                end.crc(),
                end.syncedPosition(),
                end.entryOffset(),
                Math.max(end.floor(), floor),
                end.resources());
        return new RecoveryPlan(checkpoint, raised, records, unjournaled, torn, cut, passed);
    }

    /** Returns the token floor, or 0 if there is none. */
    public long floor() {
        return end.floor();
    }

    /** Returns the position of the last valid record, or 0 if there is none. */
    public long position() {
        return end.position();
    }

    /** Returns the checkpoint to write before a new generation starts. It declares all recovered records synced. */
    Checkpoint checkpointForStart() {
        return syncedEnd(generationNext());
    }

    /** Returns the checkpoint to write before the last generation continues. */
    Checkpoint checkpointForResume() {
        return syncedEnd(end.generation());
    }

    private Checkpoint syncedEnd(final long generationLast) {
        return new Checkpoint(
                generationLast,
                end.generation(),
                end.position(),
                end.locator(),
                end.crc(),
                end.position(),
                end.entryOffset(),
                end.floor(),
                end.resources());
    }
}
