package io.fencegate.journal.recovery;

/**
 * What recovery found and what is to be done about it. Immutable.
 *
 * @param checkpoint from which recovery began
 * @param end up to where the journal is good: the checkpoint that the next generation begins with, but for its number
 * @param records that were read behind the first checkpoint and are good
 * @param unjournaled fences that only the fence log knows at their height: they go into the new generation
 * @param torn what of the fence log's tail was dropped, for no answer told of it: in words, null if nothing was
 * @param cut what is cut at the end of the journal, null if nothing is
 * @param passed damage of the first checkpoint's last record, for which the next one vouches; null if it is whole
 */
public record RecoveryPlan(
        Checkpoint checkpoint, Checkpoint end, long records, int unjournaled, String torn, Cut cut, Cut passed) {
    /** What a new journal begins with. */
    public static final RecoveryPlan NEW = new RecoveryPlan(Checkpoint.NONE, Checkpoint.NONE, 0, 0, null, null, null);

    /** The generation to start: a number never used before. @return from 1 */
    public long generationNext() {
        return end.generationLast() + 1;
    }

    /**
     * The same with a floor that an operator tells: it only rises.
     *
     * @param told least fence of every resource, from 0
     * @return a plan that begins with the higher floor of both
     */
    public RecoveryPlan raisedTo(final long told) {
        final Checkpoint raised = new Checkpoint(
                end.generationLast(),
                end.generation(),
                end.position(),
                end.locator(),
                end.crc(),
                end.syncedPosition(),
                end.entryOffset(),
                Math.max(end.floor(), told),
                end.resources());
        return new RecoveryPlan(checkpoint, raised, records, unjournaled, torn, cut, passed);
    }

    /** Least fence of every resource from now on. @return its token, 0 for none */
    public long floor() {
        return end.floor();
    }

    /** Position of the last good record. @return 0 if there is none */
    public long position() {
        return end.position();
    }

    /** The checkpoint of the start: all that was recovered, synced, before a new generation. @return it */
    Checkpoint begins() {
        return syncedEnd(generationNext());
    }

    /** The checkpoint of a start that continues the last generation. */
    Checkpoint resumes() {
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
