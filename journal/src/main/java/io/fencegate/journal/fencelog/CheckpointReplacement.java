package io.fencegate.journal.fencelog;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.CheckpointSteps;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Puts a checkpoint in the place of an older one, and removes what it replaces.
 *
 * <p>One thread.
 */
final class CheckpointReplacement implements CheckpointSteps {
    private final JournalDirectory directory;
    private final long journalId;
    private final long numberKnown;

    /** Replaces checkpoints up to a number, and of that number only one that tells of less. */
    CheckpointReplacement(final JournalDirectory directory, final long journalId, final long numberKnown) {
        this.directory = directory;
        this.journalId = journalId;
        this.numberKnown = numberKnown;
    }

    @Override
    public void put(final long fenceLog, final Checkpoint checkpoint, final FenceLedger ledger) {
        try {
            final Path fresh = CheckpointFile.write(directory.checkpoint(fenceLog), journalId, checkpoint, ledger);
            try {
                replaceBy(fresh, directory.checkpoint(fenceLog), checkpoint.position());
            } finally {
                Files.deleteIfExists(fresh);
            }
            JournalDirectory.sync(directory.root());
        } catch (final IOException e) {
            throw new UncheckedIOException("checkpoint cannot be written: directory=" + directory.root(), e);
        }
    }

    /**
     * Nobody else looks at the last checkpoint until this one is there: whoever was held up while it wrote would put an older
     * one in a newer one's place, whose records retention may have removed.
     */
    private void replaceBy(final Path fresh, final Path path, final long position) throws IOException {
        // A process has its locks once, whatever the number of its threads.
        synchronized (CheckpointReplacement.class) {
            try (FileChannel channel =
                    FileChannel.open(directory.checkpointLock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.lock();
                if (isOvertaken(position)) {
                    throw new IOException("a newer checkpoint was written concurrently");
                }
                Files.move(fresh, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private boolean isOvertaken(final long position) throws IOException {
        final long last = directory.checkpointLast();
        if (last != numberKnown || last == 0) {
            return last > numberKnown;
        }
        try (CheckpointFile latest = CheckpointFile.open(directory.checkpoint(last))) {
            return latest.checkpoint().position() > position;
        } catch (final JournalCorruptException | JournalForeignException damaged) {
            return false;
        }
    }

    @Override
    public void removeBelow(final long fenceLog) {
        try {
            for (final long older : directory.checkpoints()) {
                remove(older, fenceLog, directory.checkpoint(older));
            }
            for (final long older : directory.fenceLogs()) {
                remove(older, fenceLog, directory.fenceLog(older));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("older checkpoint cannot be removed: directory=" + directory.root(), e);
        }
    }

    private static void remove(final long older, final long fenceLog, final Path path) throws IOException {
        if (older < fenceLog) {
            Files.deleteIfExists(path);
        }
    }
}
