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
    private final FenceState told = new FenceState();
    private final FenceState found = new FenceState();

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
        while (fenceLog.nextResource(told)) {
            if (told.handle() != count || !agrees()) {
                throw corrupt(
                        "checkpoint does not match the records: handle=" + told.handle() + " name=" + told.nameText());
            }
            count++;
        }
        if (checkpoint.floor() < replayed.floor()) {
            throw corrupt("checkpoint does not match the records: floor=" + checkpoint.floor() + " journaled="
                    + replayed.floor());
        }
        if (count != checkpoint.resources() || count < replayed.size()) {
            throw corrupt("checkpoint is damaged: resources=" + checkpoint.resources() + " intact=" + count
                    + " journaled=" + replayed.size());
        }
    }

    private boolean agrees() {
        if (told.handle() >= replayed.size()) {
            return !told.isJournaled() || !told.isReclaimJournaled();
        }
        replayed.read(told.handle(), found);
        if (!told.isReclaimJournaled()) {
            return told.reclaimedToken() >= found.token() && told.lastPosition() == 0;
        }
        final boolean isSameRecord = told.lastToken() == found.lastToken()
                && told.lastSequence() == found.lastSequence()
                && told.lastPosition() == found.lastPosition()
                && told.lastLocator() == found.lastLocator()
                && told.lastPayloadCrc() == found.lastPayloadCrc();
        final boolean isSameFence = told.token() == found.token()
                && told.clientId() == found.clientId()
                && told.seal() == found.seal()
                && told.runningCrc() == found.runningCrc();
        return isSameRecord
                && told.reclaimedToken() == found.reclaimedToken()
                && (told.name().equals(found.name()) || found.isVacant() && !told.isJournaled())
                && (told.isJournaled() ? isSameFence : told.token() > found.token());
    }

    /**
     * Checks the entries after the checkpoint. Call it after the journal's last record.
     *
     * @param generationHighest the journal's highest generation
     * @throws JournalCorruptException if the entries are damaged, or contradict the records
     */
    public void finish(final long generationHighest) {
        FenceLogReplay.readBehind(fenceLog, replayed).checkGeneration(generationHighest);
    }

    private JournalCorruptException corrupt(final String reason) {
        return new JournalCorruptException(fenceLog.file(), checkpoint.position(), reason);
    }
}
