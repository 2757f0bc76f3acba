package io.fencegate.journal.recovery;

import java.util.function.Predicate;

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
     * @param continues receives each record before the table does, and returns false to end after it
     * @return the new start of history
     * @throws JournalCorruptException if a replayed record is damaged; the records must then not be removed
     */
    public static Checkpoint advance(
            final EntrySource before,
            final RecordSource records,
            final long journalId,
            final Checkpoint target,
            final FenceLedger table,
            final Predicate<RecordView> continues) {
        FenceLogReplay.restore(before, table);
        final RecordChain chain = new RecordChain(records, journalId, before.checkpoint(), target.position());
        final RecordView record = new RecordView();
        boolean isContinued = true;
        while (isContinued && chain.position() < target.position() && chain.next(record)) {
            isContinued = continues.test(record);
            final String violation = table.apply(record);
            if (violation != null) {
                throw new JournalCorruptException(records.file(), record.position(), violation);
            }
        }
        if (isContinued && chain.crc() != target.crc()) {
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
