package io.fencegate.journal.recovery;

/**
 * Counts the offsets that a checkpoint of an earlier release lacks, by replaying the journal from the start of history.
 * If damage ends the replay early, a resource whose last record was not reached gets
 * {@linkplain FenceState#estimateOffsets() estimated offsets}.
 *
 * <p>Deterministic. Not thread-safe.
 */
public final class OffsetMigration implements AutoCloseable {
    private final FenceLedger replayed;
    private final FenceState counted = new FenceState();

    /** Creates a migration that has counted nothing. See {@link FenceLedger#FenceLedger} for the seed. */
    public OffsetMigration(final long nameSeed) {
        replayed = new FenceLedger(nameSeed);
    }

    /**
     * Replays the records up to a checkpoint, and discards the result of an earlier call.
     *
     * @param history every resource's state at the start of history, still unread
     * @param records the journal's records, still unread
     * @throws JournalCorruptException if the history is damaged; what was counted before the damage remains valid
     */
    public void count(
            final EntrySource history, final RecordSource records, final long journalId, final Checkpoint checkpoint) {
        replayed.close();
        FenceLogReplay.restore(history, replayed);
        final RecordChain chain = new RecordChain(records, journalId, history.checkpoint(), checkpoint.position());
        JournalRecovery.replay(chain, records, replayed, checkpoint.position());
    }

    /** Sets the offsets of one of the checkpoint's resources. */
    public void complete(final FenceState resource) {
        final boolean isCounted = resource.hasRecord()
                && resource.handle() >= 0
                && resource.handle() < replayed.size()
                && replayed.read(resource.handle(), counted).lastPosition() == resource.lastPosition();
        if (isCounted) {
            resource.offsets(counted.offsetTrimmed(), counted.offsetNext(), counted.incarnation(), false);
        } else {
            resource.estimateOffsets();
        }
    }

    /** Frees the off-heap memory. */
    @Override
    public void close() {
        replayed.close();
    }
}
