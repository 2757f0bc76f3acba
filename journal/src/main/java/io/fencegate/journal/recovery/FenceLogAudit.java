package io.fencegate.journal.recovery;

/**
 * Holds the fence log against the journal's own records, replayed from the first one that is kept: the checkpoint must
 * say what the records up to its position say, and the fences raised since must agree with them.
 *
 * <p>Pure; one thread.
 */
public final class FenceLogAudit {
    private final EntrySource fenceLog;
    private final FenceLedger replayed;
    private final Checkpoint checkpoint;
    private final FenceState told = new FenceState();
    private final FenceState found = new FenceState();

    /**
     * Begins an audit.
     *
     * @param fenceLog of which nothing is read yet
     * @param replayed takes the journal's records, one after the other
     */
    public FenceLogAudit(final EntrySource fenceLog, final FenceLedger replayed) {
        this.fenceLog = fenceLog;
        this.replayed = replayed;
        checkpoint = fenceLog.checkpoint();
    }

    /**
     * Begins where retention has let history begin, before the first record is taken.
     *
     * @param history every resource as it was there; nothing of it is read yet
     * @throws JournalCorruptException if it is damaged, or the checkpoint contradicts it
     */
    public void beginAt(final EntrySource history) {
        if (history.checkpoint().position() > 0) {
            FenceLogReplay.restore(history, replayed);
            onReplayed(history.checkpoint().position());
        }
    }

    /**
     * The ledger has taken the record at a position. Compares the checkpoint when this is its own.
     *
     * @param position of the record
     * @throws JournalCorruptException if the checkpoint says something else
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
     * The journal is read to its end: reads the entries behind the checkpoint.
     *
     * @param generationHighest of the journal
     * @throws JournalCorruptException if they are damaged, or contradict the records
     */
    public void finish(final long generationHighest) {
        FenceLogReplay.readBehind(fenceLog, replayed).checkGeneration(generationHighest);
    }

    private JournalCorruptException corrupt(final String reason) {
        return new JournalCorruptException(fenceLog.file(), checkpoint.position(), reason);
    }
}
