package io.fencegate.journal.fencelog;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.OffsetMigration;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link OffsetMigration} of a checkpoint on the journal's files, when the first resource needs it. It changes
 * no file: the next checkpoint stores the result.
 *
 * <p>Not thread-safe.
 */
final class CheckpointUpgrade implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointUpgrade.class);

    private final JournalDirectory directory;
    private final CheckpointFile file;
    private OffsetMigration migration;

    CheckpointUpgrade(final JournalDirectory directory, final CheckpointFile file) {
        this.directory = directory;
        this.file = file;
    }

    /** Sets the offsets of a resource that was read from the checkpoint. */
    void complete(final FenceState resource) {
        if (!resource.hasRecord()) {
            return;
        }
        if (migration == null) {
            migration = new OffsetMigration(new SecureRandom().nextLong());
            LOGGER.info(
                    "reading the whole journal to count the offsets that an earlier release did not store: file={}",
                    file.file());
            boolean isDone;
            do {
                isDone = tryCount();
            } while (!isDone);
        }
        migration.complete(resource);
    }

    /** Returns false if retention removed the files being read. */
    private boolean tryCount() {
        final List<Long> trimmed = directory.trimmed();
        try (TrimmedHistory history = TrimmedHistory.open(directory);
                QueueRecordSource records = new QueueRecordSource(directory, file.journalId(), false)) {
            migration.count(history, records, file.journalId(), file.checkpoint());
        } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            if (!trimmed.equals(directory.trimmed())) {
                return false;
            }
            // Estimates are permanent, but a lack of permission or of file descriptors is not.
            if (e.getCause() instanceof FileSystemException && !(e.getCause() instanceof NoSuchFileException)) {
                throw e;
            }
            // Recovery does not need this history, so its damage must not prevent a start.
            LOGGER.warn(
                    "cannot count all offsets; a resource that was written after the damage can be read by offset only"
                            + " from its last record on: {}",
                    e.getMessage());
        }
        return true;
    }

    @Override
    public void close() {
        if (migration != null) {
            migration.close();
        }
    }
}
