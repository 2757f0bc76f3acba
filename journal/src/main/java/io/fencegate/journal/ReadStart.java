package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.SegmentSearch;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.util.List;

/**
 * Where a reader begins. One thread.
 *
 * @param directory of the journal
 * @param history what retention had left when the reader was opened, of which nothing is read yet
 * @param start behind which the first record is read
 */
record ReadStart(JournalDirectory directory, TrimmedHistory history, Checkpoint start) implements AutoCloseable {
    /** Finds the last place from which everything behind a mark, or from a position on, is read. */
    static ReadStart find(final JournalDirectory directory, final JournalMark mark, final long positionFrom) {
        final TrimmedHistory history = TrimmedHistory.open(directory);
        try {
            final Checkpoint begin = history.checkpoint();
            if (mark.position() > 0) {
                checkMark(mark, begin, history.file());
            }
            final long wanted = mark.position() > 0 ? mark.position() : positionFrom;
            return new ReadStart(
                    directory, history, wanted <= begin.position() + 1 ? begin : search(directory, begin, wanted));
        } catch (final RuntimeException e) {
            history.close();
            throw e;
        }
    }

    private static void checkMark(final JournalMark mark, final Checkpoint begin, final String file) {
        if (mark.position() < begin.position()) {
            throw new JournalTrimmedException(mark.position() + 1, begin.position() + 1);
        }
        if (mark.position() == begin.position() && mark.crc() != begin.crc()) {
            throw rewritten(file, mark.position(), "the record at the mark has a different checksum");
        }
    }

    private static Checkpoint search(final JournalDirectory directory, final Checkpoint begin, final long wanted) {
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory)) {
            // Behind what is known to be on disk a loss of power may have left a hole, at which the next start cuts.
            final long whole = fenceLog.syncedPosition() + 1;
            return new SegmentSearch(directory, fenceLog.journalId(), begin).before(Math.min(wanted, whole));
        }
    }

    /** Somebody has cut a tail that was read, or power loss has. */
    static JournalCorruptException rewritten(final String file, final long position, final String how) {
        return new JournalCorruptException(file, position, "history was rewritten: " + how);
    }

    /** Whether it begins where history does. */
    boolean isBegin() {
        return start.position() == history.checkpoint().position();
    }

    /** Position of the first record that history held. */
    long positionFirst() {
        return history.checkpoint().position() + 1;
    }

    /** Throws if retention has gone on beyond what was read: then what follows is missing, and not damaged. */
    void checkKept(final long positionRead) {
        final List<Long> trimmed = directory.trimmed();
        if (!trimmed.isEmpty() && trimmed.get(trimmed.size() - 1) > positionRead) {
            throw new JournalTrimmedException(positionRead + 1, trimmed.get(trimmed.size() - 1) + 1);
        }
    }

    @Override
    public void close() {
        history.close();
    }
}
