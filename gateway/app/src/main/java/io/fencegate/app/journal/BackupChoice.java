package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Internal: the journal to read where the directory may be a target of {@code fencegate backup}. The directory is
 * listed once, so a backup that finishes meanwhile changes nothing.
 *
 * @param journal the journal's directory
 * @param backups the finished backups of a directory of backups, the newest first; empty for any other directory
 * @param isForRange whether only a range will be read, so that a backup's other segments need no check
 */
public record BackupChoice(Path journal, List<Path> backups, boolean isForRange) {
    /**
     * Chooses the journal of the newest backup, after checking its files. For any other directory, chooses what
     * {@link JournalChoice#longest} does.
     */
    public static BackupChoice of(final Path directory, final Terminal terminal, final boolean isForRange) {
        final List<Path> backups = newestFirst(directory);
        try {
            return new BackupChoice(
                    backups.isEmpty()
                            ? JournalChoice.longest(directory, terminal)
                            : checked(backups.get(0), terminal, isForRange),
                    backups,
                    isForRange);
        } catch (final IOException failed) {
            throw unreadable(directory, failed);
        }
    }

    private static List<Path> newestFirst(final Path directory) {
        final Backups backups = new Backups(directory);
        if (!Files.isDirectory(directory) || !Files.isReadable(directory) || backups.isOneBackup()) {
            return List.of();
        }
        try {
            final List<Path> finished = backups.newestFirst();
            if (!finished.isEmpty() && holdsLiveData(directory)) {
                return List.of();
            }
            if (finished.isEmpty() && backups.isSeries()) {
                throw new CommandException(ExitCode.USAGE, "there is no finished backup: dir=" + directory);
            }
            return finished;
        } catch (final IOException failed) {
            throw unreadable(directory, failed);
        }
    }

    /**
     * Returns whether the directory is a single backup whose files differ from its manifest, and prints a warning if so.
     * Such a backup can still be read, because it may be the only copy.
     */
    public boolean warnIfDamaged(final Terminal terminal) {
        try {
            if (backups.isEmpty()) {
                JournalBackup.checkManifest(journal, isForRange);
            }
            return false;
        } catch (final JournalCorruptException broken) {
            terminal.printNotice("records may be missing: " + broken.reason() + ": file=" + broken.file());
            return true;
        } catch (final IOException failed) {
            throw unreadable(journal, failed);
        }
    }

    /** A backup that was copied into a data directory or a journal must not hide the journal. */
    private static boolean holdsLiveData(final Path directory) {
        return GatewayDirectory.holdsSeveralJournals(directory)
                || !new JournalDirectory(directory).checkpoints().isEmpty();
    }

    private static CommandException unreadable(final Path directory, final IOException failed) {
        return new CommandException(
                ExitCode.USAGE, "cannot read the backups: dir=" + directory + " reason=" + FailureText.reason(failed));
    }

    private static Path checked(final Path backup, final Terminal terminal, final boolean isForRange)
            throws IOException {
        try {
            final long position = Manifest.read(backup).position();
            terminal.printNotice("reading the newest backup: backup=" + backup + " position=" + position);
            final Path journal = Backups.journalOf(backup);
            if (!Files.isDirectory(journal)) {
                throw new JournalCorruptException(journal.toString(), 0, "the backup has no journal");
            }
            JournalBackup.checkManifest(journal, isForRange);
            return journal;
        } catch (final JournalCorruptException broken) {
            throw new CommandException(
                    ExitCode.VIOLATION, broken.reason() + ": file=" + broken.file() + "; name an earlier backup");
        }
    }
}
