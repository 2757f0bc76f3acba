package io.fencegate.journal.recovery;

/**
 * Replays the checkpoint and the fence log entries after it. A torn tail was never synced, and is dropped. Damage
 * below the synced offset is corruption.
 *
 * <p>Deterministic. Not thread-safe while reading, and immutable afterwards.
 */
public final class FenceLogReplay {
    private final EntrySource source;
    private final FenceLedger table;
    private final Checkpoint checkpoint;
    private long syncedOffset;
    private long endOffset;
    private String tornReason;

    private FenceLogReplay(final EntrySource source, final FenceLedger table) {
        this.source = source;
        this.table = table;
        checkpoint = source.checkpoint();
        syncedOffset = source.syncedOffset();
        endOffset = checkpoint.entryOffset();
    }

    /**
     * Reads the checkpoint and all entries into an empty table.
     *
     * @throws JournalCorruptException if synced data is damaged or missing, or violates an invariant
     */
    public static FenceLogReplay read(final EntrySource source, final FenceLedger table) {
        final FenceLogReplay replay = new FenceLogReplay(source, table);
        replay.restore();
        replay.readEntries();
        return replay;
    }

    /** Reads only the checkpoint. */
    static void restore(final EntrySource source, final FenceLedger table) {
        new FenceLogReplay(source, table).restore();
    }

    /** Reads the entries after the checkpoint into a table that already has the journal's records. */
    static FenceLogReplay readAfterCheckpoint(final EntrySource source, final FenceLedger table) {
        final FenceLogReplay replay = new FenceLogReplay(source, table);
        table.expectLogged(replay.checkpoint.resources());
        replay.readEntries();
        return replay;
    }

    private void readEntries() {
        final EntryView entry = new EntryView();
        while (source.next(entry)) {
            apply(entry);
        }
        validateEnd();
    }

    private void restore() {
        table.restoreHeader(source);
        final FenceState resource = new FenceState();
        while (source.nextResource(resource)) {
            final String violation = table.restore(resource);
            if (violation != null) {
                throw new JournalCorruptException(source.file(), checkpoint.position(), violation);
            }
        }
        if (table.size() != checkpoint.resources()) {
            throw new JournalCorruptException(
                    source.file(),
                    checkpoint.position(),
                    "checkpoint is damaged: resources=" + checkpoint.resources() + " intact=" + table.size());
        }
    }

    private void apply(final EntryView entry) {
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
        final String violation = table.apply(entry);
        if (violation != null) {
            throw new JournalCorruptException(source.file(), entry.foundOffset(), violation);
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

    private void validateEnd() {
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

    public Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Returns the offset after the last valid entry, counted across all files. */
    public long endOffset() {
        return endOffset;
    }

    /** Returns a description of the unsynced tail that was dropped, or null if there is none. */
    public String torn() {
        return tornReason == null ? null : "offset=" + endOffset + " reason: " + tornReason;
    }
}
