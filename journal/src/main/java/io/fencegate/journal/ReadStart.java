package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.util.List;

/**
 * The point at which a reader starts. Not thread-safe.
 *
 * @param history the start of history when the reader was opened; its resources are still unread
 * @param start the point after which the first record is read
 */
record ReadStart(JournalDirectory directory, TrimmedHistory history, Checkpoint start) implements AutoCloseable {
    /** Finds the latest starting point that precedes the mark or, without a mark, {@code positionFrom}. */
    static ReadStart find(final JournalDirectory directory, final JournalMark mark, final long positionFrom) {
        final TrimmedHistory history = TrimmedHistory.open(directory);
        try {
            final Checkpoint historyStart = history.checkpoint();
            if (mark.position() > 0) {
                checkMark(mark, historyStart, history.file());
            }
            final long wanted = mark.position() > 0 ? mark.position() : positionFrom;
            return new ReadStart(
                    directory,
                    history,
                    wanted <= historyStart.position() + 1 ? historyStart : search(directory, historyStart, wanted));
        } catch (final RuntimeException e) {
            history.close();
            throw e;
        }
    }

    private static void checkMark(final JournalMark mark, final Checkpoint historyStart, final String file) {
        if (mark.position() < historyStart.position()) {
            throw new JournalTrimmedException(mark.position() + 1, historyStart.position() + 1);
        }
        if (mark.position() == historyStart.position() && mark.crc() != historyStart.crc()) {
            throw rewritten(file, mark.position(), "the record at the mark has a different checksum");
        }
    }

    private static Checkpoint search(
            final JournalDirectory directory, final Checkpoint historyStart, final long wanted) {
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory)) {
            // After the synced position, power loss may have left a hole at which recovery will truncate.
            final long firstUnsynced = fenceLog.syncedPosition() + 1;
            return new SegmentSearch(directory, fenceLog.journalId(), historyStart)
                    .before(Math.min(wanted, firstUnsynced));
        }
    }

    /** Creates the exception for records that were read and then lost to truncation or power loss. */
    static JournalCorruptException rewritten(final String file, final long position, final String detail) {
        return new JournalCorruptException(file, position, "history was rewritten: " + detail);
    }

    /** Returns whether reading starts at the start of history. */
    boolean isHistoryStart() {
        return start.position() == history.checkpoint().position();
    }

    /** Returns the oldest retained position when the reader was opened. */
    long positionFirst() {
        return history.checkpoint().position() + 1;
    }

    /** Throws if retention has overtaken the reader, in which case the next record is removed, not damaged. */
    void checkRetained(final long positionRead) {
        final List<Long> trimmed = directory.trimmed();
        if (!trimmed.isEmpty() && trimmed.getLast() > positionRead) {
            throw new JournalTrimmedException(positionRead + 1, trimmed.getLast() + 1);
        }
    }

    @Override
    public void close() {
        history.close();
    }
}
