package io.fencegate.journal.chain;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.recovery.Checkpoint;
import java.io.IOException;

/**
 * The nodes that take the place of removed records, as of one start of history. Not thread-safe.
 *
 * @param historyStart the point after which the journal has every record
 * @param file its rows count only if they end at the start of history
 */
record RemovedNodes(Checkpoint historyStart, NodeFile file) implements AutoCloseable {
    /** Opens the nodes. Retention may be running. */
    static RemovedNodes open(final JournalDirectory directory) throws IOException {
        while (true) {
            final Checkpoint start = historyStartOf(directory);
            final NodeFile file = NodeFile.open(new ChainFiles(directory.root()).removed(), start.position());
            if (directory.trimmed().stream().allMatch(position -> position <= start.position())) {
                return new RemovedNodes(start, file);
            }
            file.close();
        }
    }

    private static Checkpoint historyStartOf(final JournalDirectory directory) {
        try (TrimmedHistory history = TrimmedHistory.open(directory)) {
            return history.checkpoint();
        }
    }

    /** Returns the position of the last removed record, or 0. */
    long last() {
        return historyStart.position();
    }

    /** Returns the number of rows that count. There are none if a release without the chain has last applied retention. */
    long count() {
        return file.last() == last() ? file.count() : 0;
    }

    /** Returns the position at which the journal's chain starts. */
    long chainFirst() {
        return count() == 0 ? last() + 1 : file.read(0).first();
    }

    @Override
    public void close() {
        file.close();
    }
}
