package io.fencegate.journal.chain;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.kept.KeptScan;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the removed nodes that no kept record needs any more, so that their file does not grow with the journal's age.
 * It reads all kept records, and so runs only once the file has doubled, or the kept files have halved.
 *
 * <p>Not thread-safe. Requires the retention lock.
 */
public final class ChainPruning {
    private static final Logger LOGGER = LoggerFactory.getLogger(ChainPruning.class);
    private static final int ROWS_MIN = 256;

    private final JournalDirectory directory;
    private long rowsLeft;
    private long keptLengthMax;

    public ChainPruning(final JournalDirectory directory) {
        this.directory = directory;
    }

    /** Prunes if that is due. A failure is only logged, because the file stays valid. */
    public void run(final long journalId) {
        try (RemovedNodes removed = RemovedNodes.open(directory);
                KeptRecords kept = new KeptRecords(directory, journalId)) {
            kept.refresh();
            keptLengthMax = Math.max(keptLengthMax, kept.list().length());
            final boolean isDue = removed.count() > 2 * rowsLeft || kept.list().length() < keptLengthMax / 2;
            // Records that pin their segment may still be copied to the kept files.
            if (isDue && removed.count() > ROWS_MIN && kept.list().positionCopied() == removed.last()) {
                rowsLeft = removed.count();
                keptLengthMax = kept.list().length();
                prune(removed.file(), kept);
            }
        } catch (final IOException | UncheckedIOException | JournalCorruptException failed) {
            if (!Thread.currentThread().isInterrupted()) {
                LOGGER.warn("cannot prune the hash chain: directory={}", directory.root(), failed);
            }
        }
    }

    private void prune(final NodeFile file, final KeptRecords kept) throws IOException {
        final BitSet needed = new BitSet();
        KeptScan.forEach(kept, (write, _, _) -> needed.set(Math.toIntExact(file.rowOf(write.position()))));
        NodeWriter.rewrite(file, row -> needed.get(Math.toIntExact(row)), file.path());
        try (NodeFile pruned = NodeFile.open(file.path(), Long.MAX_VALUE)) {
            rowsLeft = pruned.count();
        }
    }
}
