package io.fencegate.journal.recovery;

/**
 * Computes a journal's state after an operator truncates it, by the rules of recovery. Every fence in the fence log is
 * kept.
 *
 * <p>If the truncation reaches back to the checkpoint's position or earlier, the records are replayed from the start of
 * history, and the checkpoint contributes only its fences.
 *
 * <p>Deterministic. Not thread-safe.
 */
public final class TailCut {
    private final long position;
    private final EntrySource entries;
    private final EntrySource history;
    private final long generationHighest;

    /**
     * Describes a truncation without reading anything.
     *
     * @param position the first position to remove
     * @param entries the checkpoint and fence log, still unread
     * @param history every resource's state at the start of history, still unread
     * @param generationHighest the journal's highest generation, even if it has no valid record
     */
    public TailCut(
            final long position, final EntrySource entries, final EntrySource history, final long generationHighest) {
        this.position = position;
        this.entries = entries;
        this.history = history;
        this.generationHighest = generationHighest;
    }

    /**
     * Replays the journal up to the truncation point.
     *
     * @param records the journal's records, still unread; on return it is positioned after the last record kept
     * @param kept an empty table, which receives the state after the truncation
     * @param logged an empty table, which receives the fence log's state if the truncation reaches back to its
     *     checkpoint
     * @return the checkpoint that commits the truncation, after which a new generation takes over
     * @throws JournalCorruptException if the fence log or a record before the truncation point is damaged
     * @throws IllegalArgumentException if the position is below 2, precedes the retained history, or is inside a batch
     */
    public Checkpoint read(
            final RecordSource records, final long journalId, final FenceLedger kept, final FenceLedger logged) {
        final Checkpoint checkpoint = entries.checkpoint();
        final boolean isAfterCheckpoint = position > checkpoint.position();
        final Checkpoint start = isAfterCheckpoint ? checkpoint : history.checkpoint();
        if (position < 2 || position <= start.position()) {
            throw new IllegalArgumentException("cannot truncate from this position: position=" + position + " lowest="
                    + Math.max(2, start.position() + 1));
        }
        final FenceLogReplay fenceLog = FenceLogReplay.read(entries, isAfterCheckpoint ? kept : logged);
        // A fence log that is older than the journal lacks fences, and truncation cannot restore them.
        fenceLog.checkGeneration(generationHighest);
        if (!isAfterCheckpoint) {
            FenceLogReplay.restore(history, kept);
        }
        final RecordChain chain = new RecordChain(records, journalId, start, 0);
        readTo(position - 1, chain, records, kept);
        if (!isAfterCheckpoint) {
            raise(kept, logged);
        }
        final Checkpoint end = new Checkpoint(
                checkpoint.generationLast(),
                chain.generation(),
                chain.position(),
                chain.locator(),
                chain.crc(),
                chain.position(),
                fenceLog.endOffset(),
                kept.floor(),
                kept.size());
        return new RecoveryPlan(checkpoint, end, 0, kept.unjournaled(), null, null, null).checkpointForStart();
    }

    private void readTo(
            final long positionLast, final RecordChain chain, final RecordSource records, final FenceLedger table) {
        final RecordView record = new RecordView();
        chain.seekToStart(record);
        while (chain.position() < positionLast) {
            if (!chain.next(record)) {
                throw new JournalCorruptException(
                        records.file(),
                        chain.position() + 1,
                        "the journal ends before the truncation point: position=" + position);
            }
            JournalRecovery.apply(record, records, table);
        }
        final Cut last = chain.cut();
        if (last != null) {
            throw new JournalCorruptException(last.file(), last.position(), last.reason());
        }
        if (!record.isBatchEnd()) {
            final long batchFirst = record.position() - record.batchIndex();
            throw new IllegalArgumentException("cannot truncate inside an atomic batch: position=" + position
                    + "; truncate from position=" + batchFirst + " or position=" + (batchFirst + record.batchCount()));
        }
    }

    private void raise(final FenceLedger kept, final FenceLedger logged) {
        String violation = kept.applyFloor(logged.floor());
        final FenceState resource = new FenceState();
        // Reclaims first, because a name may have moved to another handle.
        for (int handle = 0; violation == null && handle < logged.size(); handle++) {
            final long reclaimed = logged.read(handle, resource).reclaimedToken();
            violation = reclaimed == 0 ? null : kept.reclaim(handle, reclaimed, false);
        }
        for (int handle = 0; violation == null && handle < logged.size(); handle++) {
            violation = kept.raise(logged.read(handle, resource));
        }
        if (violation != null) {
            throw new JournalCorruptException(entries.file(), position, violation);
        }
    }
}
