package io.fencegate.journal.recovery;

/**
 * Recovers a journal: verifies the fence log entries and records after the checkpoint, sets each fence to the higher of
 * the two sources, and returns the state from which the next generation starts.
 *
 * <p>Deterministic and stateless.
 */
public final class JournalRecovery {
    private JournalRecovery() {}

    /**
     * Replays the fence log and the journal.
     *
     * @param journalId the journal ID stored in the fence log
     * @param syncedPosition the synced position stored in the fence log
     * @param table an empty table, which receives the resources
     * @throws JournalCorruptException if synced data is damaged or missing
     */
    public static RecoveryPlan recover(
            final EntrySource entries,
            final RecordSource records,
            final long journalId,
            final long syncedPosition,
            final FenceLedger table) {
        final FenceLogReplay fenceLog = FenceLogReplay.read(entries, table);
        final RecordChain chain = new RecordChain(records, journalId, fenceLog.checkpoint(), syncedPosition);
        final long count = replay(chain, records, table, Long.MAX_VALUE);
        fenceLog.checkGeneration(chain.generationHighest());
        final Checkpoint end = new Checkpoint(
                fenceLog.checkpoint().generationLast(),
                chain.generation(),
                chain.position(),
                chain.locator(),
                chain.crc(),
                chain.syncedPosition(),
                fenceLog.endOffset(),
                table.floor(),
                table.size());
        return new RecoveryPlan(
                fenceLog.checkpoint(), end, count, table.unjournaled(), fenceLog.torn(), chain.cut(), chain.passed());
    }

    /** Applies records up to {@code positionLast} or the end of the journal, and returns their number. */
    static long replay(
            final RecordChain chain, final RecordSource records, final FenceLedger table, final long positionLast) {
        final RecordView record = new RecordView();
        long count = 0;
        chain.seekToStart(record);
        while (chain.position() < positionLast && chain.next(record)) {
            apply(record, records, table);
            count++;
        }
        if (count > 0 && chain.position() == positionLast && !record.isBatchEnd()) {
            throw new JournalCorruptException(
                    records.file(),
                    positionLast - record.batchIndex(),
                    "S9 is violated, a checkpoint would split an atomic batch: position=" + positionLast);
        }
        return count;
    }

    /** Applies a record. A violation is reported at the start of the record's batch, where a repair can truncate. */
    static void apply(final RecordView record, final RecordSource records, final FenceLedger table) {
        final String violation = table.apply(record);
        if (violation != null) {
            throw new JournalCorruptException(records.file(), record.position() - record.batchIndex(), violation);
        }
    }
}
