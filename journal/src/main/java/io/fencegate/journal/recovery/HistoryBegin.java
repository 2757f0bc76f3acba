package io.fencegate.journal.recovery;

/**
 * Lets a journal's history begin later, by the rules of recovery: what is to be removed is read and verified once more, and
 * every resource is remembered as it was where the rest begins. So an audit of the rest misses nothing.
 *
 * <p>Pure; one thread.
 */
public final class HistoryBegin {
    private HistoryBegin() {}

    /**
     * Reads on from where history begins to where it is to begin.
     *
     * @param before what the last retention left, of which nothing is read yet
     * @param records of the journal, of which nothing is read yet
     * @param journalId of the journal
     * @param target record behind which history is to begin; on disk, and told of by a checkpoint
     * @param ledger empty; takes every resource as it was there
     * @return the place behind that record
     * @throws JournalCorruptException if something is damaged on the way: it must not be removed
     */
    public static Checkpoint advance(
            final EntrySource before,
            final RecordSource records,
            final long journalId,
            final Checkpoint target,
            final FenceLedger ledger) {
        FenceLogReplay.restore(before, ledger);
        final RecordChain chain = new RecordChain(records, journalId, before.checkpoint(), target.position());
        JournalRecovery.replay(chain, records, ledger, target.position());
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
                ledger.floor(),
                ledger.size());
    }
}
