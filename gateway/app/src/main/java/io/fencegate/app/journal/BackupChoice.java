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

/**
 * Internal: picks the journal to read where the directory may be a target of {@code fencegate backup}. Backups are
 * never joined, because after a restore two of them can hold different records at the same position.
 */
public final class BackupChoice {
    private BackupChoice() {}

    /**
     * Returns the journal of the newest backup, after checking its files. For any other directory, returns what
     * {@link JournalChoice#longest} does.
     */
    public static Path journalOf(final Path directory, final Terminal terminal) {
        final Backups backups = new Backups(directory);
        try {
            final boolean isTarget = Files.isDirectory(directory)
                    && Files.isReadable(directory)
                    && !backups.isOneBackup()
                    && (backups.isSeries() || backups.newest().isPresent());
            return isTarget ? newest(backups, terminal) : JournalChoice.longest(directory, terminal);
        } catch (final IOException failed) {
            throw new CommandException(
                    ExitCode.USAGE, "cannot read the backups: dir=" + directory + " reason=" + Failures.reason(failed));
        }
    }

    private static Path newest(final Backups backups, final Terminal terminal) throws IOException {
        final Path backup = backups.newest()
                .orElseThrow(() ->
                        new CommandException(ExitCode.USAGE, "there is no finished backup: dir=" + backups.root()));
        try {
            final long position = Manifest.read(backup).position();
            terminal.printNotice("reading only the newest backup: backup=" + backup + " position=" + position
                    + "; for records that retention removed before it, name an earlier backup");
            JournalBackup.checkManifest(Backups.journalOf(backup));
            return Backups.journalOf(backup);
        } catch (final JournalCorruptException broken) {
            throw new CommandException(
                    ExitCode.VIOLATION, broken.reason() + ": file=" + broken.file() + "; name an earlier backup");
        }
    }
}
