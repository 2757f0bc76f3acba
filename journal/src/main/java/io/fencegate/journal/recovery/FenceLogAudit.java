package io.fencegate.journal.recovery;

/**
 * Checks the fence log against the journal's records, replayed from the start of history. The checkpoint must match the
 * records up to its position, and later fence log entries must agree with the records too.
 *
 * <p>Deterministic. Not thread-safe.
 */
public final class FenceLogAudit {
    private final EntrySource fenceLog;
    private final FenceLedger replayed;
    private final Checkpoint checkpoint;
    private final FenceState stored = new FenceState();
    private final FenceState recomputed = new FenceState();

    /**
     * Creates an audit.
     *
     * @param fenceLog the checkpoint and fence log, still unread
     * @param replayed the table to which the caller applies the journal's records
     */
    public FenceLogAudit(final EntrySource fenceLog, final FenceLedger replayed) {
        this.fenceLog = fenceLog;
        this.replayed = replayed;
        checkpoint = fenceLog.checkpoint();
    }

    /**
     * Loads the start of history. Call it before the first record is applied.
     *
     * @param history every resource's state at the start of history, still unread
     * @throws JournalCorruptException if it is damaged, or the checkpoint contradicts it
     */
    public void beginAt(final EntrySource history) {
        if (history.checkpoint().position() > 0) {
            FenceLogReplay.restore(history, replayed);
            onReplayed(history.checkpoint().position());
        }
    }

    /**
     * Compares the table with the checkpoint, if this is the checkpoint's position. Call it after each record is
     * applied.
     *
     * @throws JournalCorruptException if they differ
     */
    public void onReplayed(final long position) {
        if (position != checkpoint.position()) {
            return;
        }
        int count = 0;
        while (fenceLog.nextResource(stored)) {
            if (stored.handle() != count || !matchesRecords()) {
                throw corrupt("checkpoint does not match the records: handle=" + stored.handle() + " name="
                        + stored.nameText());
            }
            if (fenceLog.hasOffsets() && stored.isReclaimJournaled() && count < replayed.size()) {
                checkOffsets();
            }
            count++;
        }
        if (checkpoint.floor() < replayed.floor()) {
            throw corrupt("checkpoint does not match the records: floor=" + checkpoint.floor() + " journaled="
                    + replayed.floor());
        }
        if (fenceLog.isNumbered() != replayed.isNumbered()) {
            throw corrupt("checkpoint does not match the records: numbered=" + fenceLog.isNumbered());
        }
        if (count != checkpoint.resources() || count < replayed.size()) {
            throw corrupt("checkpoint is damaged: resources=" + checkpoint.resources() + " intact=" + count
                    + " journaled=" + replayed.size());
        }
    }

    private void checkOffsets() {
        if (stored.offsetTrimmed() != recomputed.offsetTrimmed()
                || stored.offsetNext() != recomputed.offsetNext()
                || stored.incarnation() != recomputed.incarnation()
                || stored.isKept() != recomputed.isKept()) {
            throw corrupt("S7 is violated, the checkpoint's offsets do not match the records: name=" + stored.nameText()
                    + " " + offsetsOf(stored) + "; the records give " + offsetsOf(recomputed));
        }
    }

    private static String offsetsOf(final FenceState resource) {
        return "offsetTrimmed=" + resource.offsetTrimmed() + " offsetNext=" + resource.offsetNext() + " incarnation="
                + resource.incarnation() + " kept=" + resource.isKept();
    }

    private boolean matchesRecords() {
        if (stored.handle() >= replayed.size()) {
            return !stored.isJournaled() || !stored.isReclaimJournaled();
        }
        replayed.read(stored.handle(), recomputed);
        if (!stored.isReclaimJournaled()) {
            return stored.reclaimedToken() >= recomputed.token() && stored.lastPosition() == 0;
        }
        final boolean isSameRecord = stored.lastToken() == recomputed.lastToken()
                && stored.lastSequence() == recomputed.lastSequence()
                && stored.lastPosition() == recomputed.lastPosition()
                && stored.lastLocator() == recomputed.lastLocator()
                && stored.lastPayloadCrc() == recomputed.lastPayloadCrc();
        final boolean isSameFence = stored.token() == recomputed.token()
                && stored.clientId() == recomputed.clientId()
                && stored.seal() == recomputed.seal()
                && stored.runningCrc() == recomputed.runningCrc();
        return isSameRecord
                && stored.reclaimedToken() == recomputed.reclaimedToken()
                && (stored.name().equals(recomputed.name()) || recomputed.isVacant() && !stored.isJournaled())
                && (stored.isJournaled() ? isSameFence : stored.token() > recomputed.token());
    }

    /**
     * Checks the entries after the checkpoint. Call it after the journal's last record.
     *
     * @param generationHighest the journal's highest generation
     * @throws JournalCorruptException if the entries are damaged, or contradict the records
     */
    public void finish(final long generationHighest) {
        FenceLogReplay.readAfterCheckpoint(fenceLog, replayed).checkGeneration(generationHighest);
    }

    private JournalCorruptException corrupt(final String reason) {
        return new JournalCorruptException(fenceLog.file(), checkpoint.position(), reason);
    }
}
