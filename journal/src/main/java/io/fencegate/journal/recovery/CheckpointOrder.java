package io.fencegate.journal.recovery;

/**
 * The procedure that advances a checkpoint, whether or not the gateway is running. Like recovery, it replays synced
 * records on top of the previous checkpoint, and never uses the event loop's state. Fence log files that the new
 * checkpoint covers are removed only after it is written.
 *
 * <p>Deterministic. Not thread-safe.
 */
public final class CheckpointOrder {
    private final EntrySource fenceLog;
    private final FenceLedger table;
    private final Checkpoint before;
    private long fileNumber;
    private long fileStartOffset;

    private CheckpointOrder(final EntrySource fenceLog, final FenceLedger table) {
        this.fenceLog = fenceLog;
        this.table = table;
        before = fenceLog.checkpoint();
        fileNumber = fenceLog.fileNumber();
        fileStartOffset = before.entryOffset();
    }

    /**
     * Writes a checkpoint that covers the journal up to its synced position.
     *
     * @param fenceLog the checkpoint and fence log, still unread
     * @param records the journal's records, still unread
     * @param table an empty table
     * @param steps the file operations
     * @return the new checkpoint, or the previous one if no more records are synced
     * @throws JournalCorruptException if synced data is damaged; nothing is changed
     */
    public static Checkpoint advance(
            final EntrySource fenceLog,
            final RecordSource records,
            final long journalId,
            final long syncedPosition,
            final FenceLedger table,
            final CheckpointSteps steps) {
        final CheckpointOrder order = new CheckpointOrder(fenceLog, table);
        if (syncedPosition <= order.before.position()) {
            return order.before;
        }
        FenceLogReplay.restore(fenceLog, table);
        final RecordChain chain = new RecordChain(records, journalId, order.before, syncedPosition);
        JournalRecovery.replay(chain, records, table, syncedPosition);
        order.skipJournaledFiles();
        final Checkpoint after = new Checkpoint(
                order.before.generationLast(),
                chain.generation(),
                chain.position(),
                chain.locator(),
                chain.crc(),
                chain.syncedPosition(),
                order.fileStartOffset,
                table.floor(),
                table.size());
        steps.put(order.fileNumber, after, table);
        steps.removeBelow(order.fileNumber);
        return after;
    }

    /**
     * Writes a checkpoint again in this release's format, without advancing it.
     *
     * @param fenceLog the checkpoint and fence log, still unread
     * @param table an empty table
     * @throws JournalCorruptException if the checkpoint is damaged; nothing is changed
     */
    public static Checkpoint rewrite(final EntrySource fenceLog, final FenceLedger table, final CheckpointSteps steps) {
        FenceLogReplay.restore(fenceLog, table);
        steps.put(fenceLog.fileNumber(), fenceLog.checkpoint(), table);
        return fenceLog.checkpoint();
    }

    /**
     * Rebuilds a checkpoint in memory, by replaying the records from the start of history to {@code syncedPosition}.
     *
     * @param history every resource's state at the start of history, still unread
     * @param records the journal's records, still unread
     * @param entryOffset the offset of the first entry that the fence log still has
     * @param table an empty table, which receives the resources
     * @throws JournalCorruptException if synced data is damaged
     */
    public static Checkpoint anew(
            final EntrySource history,
            final RecordSource records,
            final long journalId,
            final long syncedPosition,
            final long entryOffset,
            final FenceLedger table) {
        FenceLogReplay.restore(history, table);
        final RecordChain chain = new RecordChain(records, journalId, history.checkpoint(), syncedPosition);
        JournalRecovery.replay(chain, records, table, syncedPosition);
        return new Checkpoint(
                chain.generation(),
                chain.generation(),
                chain.position(),
                chain.locator(),
                chain.crc(),
                chain.syncedPosition(),
                entryOffset,
                table.floor(),
                table.size());
    }

    /**
     * Skips the files whose entries the table covers. The last file with entries is kept, as it may still be appended
     * to.
     */
    private void skipJournaledFiles() {
        final EntryView entry = new EntryView();
        long end = fileStartOffset;
        while (fenceLog.next(entry)) {
            if (fenceLog.fileNumber() != fileNumber) {
                fileNumber = fenceLog.fileNumber();
                fileStartOffset = end;
            }
            if (!table.holds(entry)) {
                return;
            }
            end = entry.endOffset();
        }
    }
}
