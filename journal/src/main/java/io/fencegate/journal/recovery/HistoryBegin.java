package io.fencegate.journal.recovery;

/**
 * Computes a later start of history for retention. It replays and verifies the records to be removed, and captures
 * every resource's state at the new start, so that the retained records can still be fully verified.
 *
 * <p>Deterministic and stateless.
 */
public final class HistoryBegin {
    private HistoryBegin() {}

    /**
     * Replays the records from the current start of history to the new one.
     *
     * @param before every resource's state at the current start, still unread
     * @param records the journal's records, still unread
     * @param target the record after which history is to start; it must be synced and covered by a checkpoint
     * @param table an empty table, which receives every resource's state at the target
     * @return the new start of history
     * @throws JournalCorruptException if a replayed record is damaged; the records must then not be removed
     */
    public static Checkpoint advance(
            final EntrySource before,
            final RecordSource records,
            final long journalId,
            final Checkpoint target,
            final FenceLedger table) {
        FenceLogReplay.restore(before, table);
        final RecordChain chain = new RecordChain(records, journalId, before.checkpoint(), target.position());
        JournalRecovery.replay(chain, records, table, target.position());
        if (chain.crc() != target.crc()) {
            throw new JournalCorruptException(
                    records.file(),
                    target.position(),
                    "the record at the retention boundary has an unexpected checksum");
        }
        return new Checkpoint(
                chain.generation(),
                chain.generation(),
                chain.position(),
                chain.locator(),
                chain.crc(),
                chain.syncedPosition(),
                0,
                table.floor(),
                table.size());
    }
}
