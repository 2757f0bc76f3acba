package io.fencegate.journal.recovery;

/**
 * Brings a checkpoint forward while the gateway runs, or after it stopped, by the rules of recovery: from the older one and
 * from records that are on disk, never from the line's memory. Only then are the files of the fence log removed whose
 * fences it tells.
 *
 * <p>Pure; one thread.
 */
public final class CheckpointOrder {
    private final EntrySource fenceLog;
    private final FenceLedger ledger;
    private final Checkpoint before;
    private long fileNumber;
    private long fileBegin;

    private CheckpointOrder(final EntrySource fenceLog, final FenceLedger ledger) {
        this.fenceLog = fenceLog;
        this.ledger = ledger;
        before = fenceLog.checkpoint();
        fileNumber = fenceLog.fileNumber();
        fileBegin = before.entryOffset();
    }

    /**
     * Writes a checkpoint that tells of the journal up to its synced position.
     *
     * @param fenceLog of which nothing is read yet
     * @param records of the journal, of which nothing is read yet
     * @param journalId of the fence log
     * @param syncedPosition up to which the journal is on disk
     * @param ledger empty
     * @param steps that do it
     * @return the new checkpoint; the older one if there is nothing new
     * @throws JournalCorruptException if something is damaged that was on disk: nothing was changed
     */
    public static Checkpoint advance(
            final EntrySource fenceLog,
            final RecordSource records,
            final long journalId,
            final long syncedPosition,
            final FenceLedger ledger,
            final CheckpointSteps steps) {
        final CheckpointOrder order = new CheckpointOrder(fenceLog, ledger);
        if (syncedPosition <= order.before.position()) {
            return order.before;
        }
        FenceLogReplay.restore(fenceLog, ledger);
        final RecordChain chain = new RecordChain(records, journalId, order.before, syncedPosition);
        JournalRecovery.replay(chain, records, ledger, syncedPosition);
        order.skipJournaledFiles();
        final Checkpoint after = new Checkpoint(
                order.before.generationLast(),
                chain.generation(),
                chain.position(),
                chain.locator(),
                chain.crc(),
                chain.syncedPosition(),
                order.fileBegin,
                ledger.floor(),
                ledger.size());
        steps.put(order.fileNumber, after, ledger);
        steps.removeBelow(order.fileNumber);
        return after;
    }

    /**
     * Makes a checkpoint anew, from the journal's own records.
     *
     * @param history every resource as it was where the journal's history begins, of which nothing is read yet
     * @param records of the journal, of which nothing is read yet
     * @param journalId of the journal
     * @param syncedPosition up to which the journal is on disk
     * @param entryOffset of the first entry that the fence log still has
     * @param ledger empty; takes every resource
     * @return up to where it tells
     * @throws JournalCorruptException if something is damaged that was on disk
     */
    public static Checkpoint anew(
            final EntrySource history,
            final RecordSource records,
            final long journalId,
            final long syncedPosition,
            final long entryOffset,
            final FenceLedger ledger) {
        FenceLogReplay.restore(history, ledger);
        final RecordChain chain = new RecordChain(records, journalId, history.checkpoint(), syncedPosition);
        JournalRecovery.replay(chain, records, ledger, syncedPosition);
        return new Checkpoint(
                chain.generation(),
                chain.generation(),
                chain.position(),
                chain.locator(),
                chain.crc(),
                chain.syncedPosition(),
                entryOffset,
                ledger.floor(),
                ledger.size());
    }

    /** A file can go when the ledger has all its fences; the last one that has entries is being written, and stays. */
    private void skipJournaledFiles() {
        final EntryView entry = new EntryView();
        long end = fileBegin;
        while (fenceLog.next(entry)) {
            if (fenceLog.fileNumber() != fileNumber) {
                fileNumber = fenceLog.fileNumber();
                fileBegin = end;
            }
            if (!ledger.holds(entry)) {
                return;
            }
            end = entry.endOffset();
        }
    }
}
