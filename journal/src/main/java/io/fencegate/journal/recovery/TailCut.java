package io.fencegate.journal.recovery;

/**
 * What a journal is without its tail, by the rules of recovery: for an operator who gives up what stands behind damage. No
 * fence is given up with it that the fence log knows.
 *
 * <p>A cut may go back behind the last checkpoint: then the journal is read from where its history begins, and the
 * checkpoint gives only its fences.
 *
 * <p>Pure; one thread.
 */
public final class TailCut {
    private final long position;
    private final EntrySource entries;
    private final EntrySource history;
    private final long generationHighest;

    /**
     * Names a cut; reads nothing.
     *
     * @param position first one that is cut
     * @param entries of the fence log, of which nothing is read yet
     * @param history every resource as it was where the journal's history begins, of which nothing is read yet
     * @param generationHighest of the journal, whatever it holds
     */
    public TailCut(
            final long position, final EntrySource entries, final EntrySource history, final long generationHighest) {
        this.position = position;
        this.entries = entries;
        this.history = history;
        this.generationHighest = generationHighest;
    }

    /**
     * Reads a journal up to the cut.
     *
     * @param records of the journal, of which nothing is read yet; stands behind the last one that is kept afterwards
     * @param journalId of the fence log
     * @param kept empty; takes all that is kept
     * @param logged empty; takes what the fence log tells, where the cut goes back behind its checkpoint
     * @return the checkpoint that makes the cut: a newer generation takes over there
     * @throws JournalCorruptException if damage stands before the cut, or in the fence log
     * @throws IllegalArgumentException if history begins behind that position
     */
    public Checkpoint read(
            final RecordSource records, final long journalId, final FenceLedger kept, final FenceLedger logged) {
        final Checkpoint checkpoint = entries.checkpoint();
        final boolean isBehind = position > checkpoint.position();
        final Checkpoint begin = isBehind ? checkpoint : history.checkpoint();
        if (position < 2 || position <= begin.position()) {
            throw new IllegalArgumentException("cannot truncate from this position: position=" + position + " lowest="
                    + Math.max(2, begin.position() + 1));
        }
        final FenceLogReplay fenceLog = FenceLogReplay.read(entries, isBehind ? kept : logged);
        // No cut brings back the fences that it has forgotten.
        fenceLog.checkGeneration(generationHighest);
        if (!isBehind) {
            FenceLogReplay.restore(history, kept);
        }
        final RecordChain chain = new RecordChain(records, journalId, begin, 0);
        readTo(position - 1, chain, records, kept);
        if (!isBehind) {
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
        return new RecoveryPlan(checkpoint, end, 0, kept.unjournaled(), null, null, null).begins();
    }

    private void readTo(
            final long positionLast, final RecordChain chain, final RecordSource records, final FenceLedger ledger) {
        final RecordView record = new RecordView();
        chain.begin(record);
        while (chain.position() < positionLast) {
            if (!chain.next(record)) {
                throw new JournalCorruptException(
                        records.file(),
                        chain.position() + 1,
                        "the journal ends before the truncation point: position=" + position);
            }
            final String wrong = ledger.apply(record);
            if (wrong != null) {
                throw new JournalCorruptException(records.file(), record.position(), wrong);
            }
        }
        final Cut last = chain.cut();
        if (last != null) {
            throw new JournalCorruptException(last.file(), last.position(), last.reason());
        }
    }

    private void raise(final FenceLedger kept, final FenceLedger logged) {
        String wrong = kept.floored(logged.floor());
        final FenceState resource = new FenceState();
        // Reclaims first, because a name may have moved to another handle.
        for (int handle = 0; wrong == null && handle < logged.size(); handle++) {
            final long reclaimed = logged.read(handle, resource).reclaimedToken();
            wrong = reclaimed == 0 ? null : kept.reclaim(handle, reclaimed, false);
        }
        for (int handle = 0; wrong == null && handle < logged.size(); handle++) {
            wrong = kept.raise(logged.read(handle, resource));
        }
        if (wrong != null) {
            throw new JournalCorruptException(entries.file(), position, wrong);
        }
    }
}
