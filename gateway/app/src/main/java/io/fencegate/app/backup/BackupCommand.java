package io.fencegate.app.backup;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.JsonObject;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.cli.Progress;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.journal.JournalChoice;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code fencegate backup}. */
@Command(
        name = "backup",
        description = {
            "Back up a gateway's journal, also while it runs.",
            "Adds a verified, numbered backup to TARGET. It has every write that was acknowledged before the command began,"
                    + " and shares unchanged segments with the previous backup. Keys and credentials are not included."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate backup /var/lib/fencegate /backup/fencegate",
            "",
            "Exit codes: 0 success; 2 invalid usage, no journal, or the target is unusable or full; 4 the journal is damaged."
        })
public final class BackupCommand implements Callable<Integer> {
    private static final String UNCHANGED = "; no backup was added, and earlier ones are unchanged";

    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "Journal directory, or the data directory that contains it.")
    private Path directory;

    @Parameters(
            index = "1",
            paramLabel = "TARGET",
            description = "Directory for this journal's backups; it is created if missing.")
    private Path target;

    /**
     * Creates the command.
     *
     * @param terminal for its output
     */
    public BackupCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        final JournalBackup.Result backup = backUp(JournalChoice.longest(directory, terminal));
        terminal.print(
                output.json()
                        ? new JsonObject()
                                .put("backup", backup.directory().toString())
                                .put("position", backup.position())
                                .put("bytesCopied", backup.bytesCopied())
                                .toString()
                        : "BACKED_UP backup=" + backup.directory() + " position=" + backup.position() + " bytesCopied="
                                + backup.bytesCopied());
        return ExitCode.DONE.code();
    }

    private JournalBackup.Result backUp(final Path journal) {
        try (Progress progress = Progress.begin(terminal, "reading the journal: dir=" + journal)) {
            return JournalBackup.run(journal, target, progress::now);
        } catch (final UnusableDirectoryException | JournalForeignException | JournalTrimmedException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage() + UNCHANGED);
        } catch (final IOException | UncheckedIOException failed) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot back up: target=" + target + " reason=" + Failures.reason(failed) + UNCHANGED);
        } catch (final JournalCorruptException damaged) {
            throw new CommandException(
                    ExitCode.VIOLATION,
                    damaged.getMessage() + UNCHANGED + "; see: fencegate audit --verify " + journal);
        }
    }
}
