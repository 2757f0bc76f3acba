package io.fencegate.journal.recovery;

/**
 * What the fence log remembers: the checkpoint, and the fences raised since. A torn tail, which was never answered, is
 * dropped; damage at or below what is known to be synced is corruption.
 *
 * <p>Pure; one thread; immutable once read.
 */
public final class FenceLogReplay {
    private final EntrySource source;
    private final FenceLedger ledger;
    private final Checkpoint checkpoint;
    private long syncedOffset;
    private long endOffset;
    private String tornReason;

    private FenceLogReplay(final EntrySource source, final FenceLedger ledger) {
        this.source = source;
        this.ledger = ledger;
        checkpoint = source.checkpoint();
        syncedOffset = source.syncedOffset();
        endOffset = checkpoint.entryOffset();
    }

    /**
     * Reads it all.
     *
     * @param source of checkpoint and entries
     * @param ledger empty; takes what they tell
     * @return how far they go
     * @throws JournalCorruptException if something that was synced is damaged, missing or impossible
     */
    public static FenceLogReplay read(final EntrySource source, final FenceLedger ledger) {
        final FenceLogReplay replay = new FenceLogReplay(source, ledger);
        replay.restore();
        replay.readEntries();
        return replay;
    }

    /** Reads the checkpoint alone. */
    static void restore(final EntrySource source, final FenceLedger ledger) {
        new FenceLogReplay(source, ledger).restore();
    }

    /** Reads the entries behind the checkpoint into a ledger that took the journal's records. */
    static FenceLogReplay readBehind(final EntrySource source, final FenceLedger ledger) {
        final FenceLogReplay replay = new FenceLogReplay(source, ledger);
        ledger.expectLogged(replay.checkpoint.resources());
        replay.readEntries();
        return replay;
    }

    private void readEntries() {
        final EntryView entry = new EntryView();
        while (source.next(entry)) {
            take(entry);
        }
        judgeEnd();
    }

    private void restore() {
        ledger.floored(checkpoint.floor());
        final FenceState resource = new FenceState();
        while (source.nextResource(resource)) {
            final String wrong = ledger.restore(resource);
            if (wrong != null) {
                throw new JournalCorruptException(source.file(), checkpoint.position(), wrong);
            }
        }
        if (ledger.size() != checkpoint.resources()) {
            throw new JournalCorruptException(
                    source.file(),
                    checkpoint.position(),
                    "checkpoint is damaged: resources=" + checkpoint.resources() + " intact=" + ledger.size());
        }
    }

    private void take(final EntryView entry) {
        if (entry.kind() != EntryView.Kind.DEFECT) {
            syncedOffset = Math.max(syncedOffset, entry.syncedOffset());
        }
        if (tornReason != null) {
            return;
        }
        final String reason = defectOf(entry);
        if (reason != null) {
            tornReason = reason;
            return;
        }
        final String impossible = ledger.apply(entry);
        if (impossible != null) {
            throw new JournalCorruptException(source.file(), entry.foundOffset(), impossible);
        }
        endOffset = entry.endOffset();
    }

    private String defectOf(final EntryView entry) {
        if (entry.kind() == EntryView.Kind.DEFECT) {
            return entry.defect();
        }
        if (entry.fileOffset() != entry.foundOffset() || entry.foundOffset() != endOffset) {
            return "entry is at the wrong offset: fileOffset=" + entry.fileOffset() + " expected=" + endOffset;
        }
        return null;
    }

    private void judgeEnd() {
        if (endOffset < syncedOffset) {
            throw new JournalCorruptException(
                    source.file(),
                    endOffset,
                    (tornReason == null ? "fence log ends below the synced offset:" : tornReason) + " syncedOffset="
                            + syncedOffset);
        }
    }

    void checkGeneration(final long generationHighest) {
        if (generationHighest > checkpoint.generationLast()) {
            throw new JournalCorruptException(
                    source.file(),
                    endOffset,
                    "fence log is older than the journal: it lacks generation=" + generationHighest + " last="
                            + checkpoint.generationLast());
        }
    }

    /** Up to where the checkpoint tells. @return the checkpoint */
    public Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Where the next entry would stand. @return in bytes, counted over all files */
    public long endOffset() {
        return endOffset;
    }

    /** What of the tail was dropped, for it was never synced. @return in words, null if nothing was */
    public String torn() {
        return tornReason == null ? null : "offset=" + endOffset + " reason: " + tornReason;
    }
}
