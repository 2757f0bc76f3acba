package io.fencegate.journal.fencelog;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.CheckpointSteps;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The fields of a damaged checkpoint that can be recovered from the fence log files after it, so that it can be rebuilt
 * from the journal's records.
 *
 * <p>The files must show that the start which wrote the checkpoint finished. Before that, the checkpoint may hold the
 * only copy of a fence.
 *
 * <p>Immutable.
 *
 * @param number the checkpoint's number
 * @param syncedPosition the journal's highest position known to be on disk
 * @param entryOffset the offset of the first entry after the checkpoint, counted across all files
 */
public record LostCheckpoint(
        JournalDirectory directory, long number, long journalId, long syncedPosition, long entryOffset) {
    /** Start-up writes the first slot with the checkpoint, and the second once the new generation is synced. */
    private static final long SLOTS_OF_START = 2;

    /**
     * Examines the current checkpoint.
     *
     * @return null if it is intact, or if the fence log does not allow a rebuild
     * @throws IOException if a file is missing or cannot be read
     */
    public static LostCheckpoint find(final JournalDirectory directory) throws IOException {
        final long number = directory.checkpointLast();
        if (number == 0 || !CheckpointFile.isDamaged(directory.checkpoint(number))) {
            return null;
        }
        long slots = 0;
        long synced = 0;
        for (final long logNumber : directory.fenceLogs()) {
            try (FenceLogFileReader file = FenceLogFileReader.open(directory.fenceLog(logNumber))) {
                slots = Math.max(slots, logNumber < number ? 0 : file.slotCount());
                synced = Math.max(synced, file.syncedPosition());
            } catch (final JournalCorruptException | JournalForeignException alsoDamaged) {
                return null;
            }
        }
        return slots < SLOTS_OF_START ? null : of(directory, number, synced);
    }

    private static LostCheckpoint of(final JournalDirectory directory, final long number, final long synced)
            throws IOException {
        final EntryView entry = new EntryView();
        try (FenceLogFileReader first = FenceLogFileReader.open(directory.fenceLog(number))) {
            final boolean isEmpty = !first.next(0, entry);
            return !isEmpty && entry.kind() == EntryView.Kind.DEFECT
                    ? null
                    : new LostCheckpoint(
                            directory,
                            number,
                            first.journalId(),
                            synced,
                            isEmpty ? first.syncedOffset() : entry.fileOffset());
        }
    }

    /** Returns the path of the damaged checkpoint. */
    public Path file() {
        return directory.checkpoint(number);
    }

    /** Returns the steps that replace the damaged checkpoint, for use by one thread. */
    public CheckpointSteps replacement() {
        return new CheckpointReplacement(directory, journalId, number);
    }
}
