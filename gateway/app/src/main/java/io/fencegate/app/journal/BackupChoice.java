package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.Terminal;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Internal: picks the journal to read where the directory may be a target of {@code fencegate backup}. */
public final class BackupChoice {
    private BackupChoice() {}

    /**
     * Returns the journal of the newest backup, after checking its files. For any other directory, returns what
     * {@link JournalChoice#longest} does.
     */
    public static Path journalOf(final Path directory, final Terminal terminal) {
        final List<Path> backups = newestFirst(directory);
        try {
            return backups.isEmpty() ? JournalChoice.longest(directory, terminal) : checked(backups.get(0), terminal);
        } catch (final IOException failed) {
            throw unreadable(directory, failed);
        }
    }

    /** Returns the finished backups in a directory of backups, and none for any other directory. */
    public static List<Path> newestFirst(final Path directory) {
        final Backups backups = new Backups(directory);
        if (!Files.isDirectory(directory) || !Files.isReadable(directory) || backups.isOneBackup()) {
            return List.of();
        }
        try {
            final List<Path> finished = backups.newestFirst();
            if (finished.isEmpty() && backups.isSeries()) {
                throw new CommandException(ExitCode.USAGE, "there is no finished backup: dir=" + directory);
            }
            return finished;
        } catch (final IOException failed) {
            throw unreadable(directory, failed);
        }
    }

    private static CommandException unreadable(final Path directory, final IOException failed) {
        return new CommandException(
                ExitCode.USAGE, "cannot read the backups: dir=" + directory + " reason=" + Failures.reason(failed));
    }

    private static Path checked(final Path backup, final Terminal terminal) throws IOException {
        try {
            final long position = Manifest.read(backup).position();
            terminal.printNotice("reading the newest backup: backup=" + backup + " position=" + position);
            JournalBackup.checkManifest(Backups.journalOf(backup));
            return Backups.journalOf(backup);
        } catch (final JournalCorruptException broken) {
            throw new CommandException(
                    ExitCode.VIOLATION, broken.reason() + ": file=" + broken.file() + "; name an earlier backup");
        }
    }
}
