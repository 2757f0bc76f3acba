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
import io.fencegate.replica.backup.CompletenessCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate backup}: adds a verified backup of a journal to a target directory. */
@Command(
        name = "backup",
        description = {
            "Back up a gateway's journal, also while it runs.",
            "Adds a verified, numbered backup to TARGET. It has every write that was acknowledged before the command began,"
                    + " and shares unchanged segments with the previous backup. Keys and credentials are not included.",
            "For a member of a replicated gateway, it first asks the leader and waits for the member to catch up. If that"
                    + " is not possible, it warns that writes may be missing, and prints complete=false."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate backup /var/lib/fencegate /backup/fencegate",
            "",
            "Exit codes: 0 success; 2 invalid usage, no journal, or the target is unusable or full;"
                    + " 3 --require-complete was given and writes may be missing; 4 the journal is damaged."
        })
public final class BackupCommand implements Callable<Integer> {
    private static final String UNCHANGED = "; no backup was added, and earlier ones are unchanged";
    private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(15);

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

    @Option(
            names = "--require-complete",
            description = "Fail, instead of warning, if acknowledged writes may be missing.")
    private boolean isCompleteRequired;

    public BackupCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        final Path journal = JournalChoice.longest(directory, terminal);
        final CompletenessCheck.Result check = checkCompleteness(journal);
        if (check.doubt().isPresent() && isCompleteRequired) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE, warningOf(check.doubt().get()) + UNCHANGED);
        }
        final JournalBackup.Result backup = backUp(journal);
        final Optional<String> warning = check.doubtAt(backup.position()).map(BackupCommand::warningOf);
        print(backup, warning);
        warning.ifPresent(text -> terminal.printNotice("warning: " + text));
        return (warning.isPresent() && isCompleteRequired ? ExitCode.NOT_REACHABLE : ExitCode.DONE).code();
    }

    private static String warningOf(final String doubt) {
        return "the backup may lack acknowledged writes: " + doubt + "; back up a running member that is up to date";
    }

    private CompletenessCheck.Result checkCompleteness(final Path journal) {
        final Progress progress = Progress.start(terminal, "waiting for the leader to confirm the journal's end");
        try {
            return CompletenessCheck.await(journal, MEMBER_TIMEOUT);
        } catch (final UncheckedIOException failed) {
            throw new CommandException(ExitCode.USAGE, Failures.describe(failed) + UNCHANGED);
        } finally {
            progress.close();
        }
    }

    private void print(final JournalBackup.Result backup, final Optional<String> warning) {
        final JsonObject json = new JsonObject()
                .put("backup", backup.directory().toString())
                .put("position", backup.position())
                .put("bytesCopied", backup.bytesCopied())
                .put("complete", warning.isEmpty());
        warning.ifPresent(text -> json.put("warning", text));
        terminal.print(
                output.json()
                        ? json.toString()
                        : "BACKED_UP backup=" + backup.directory() + " position=" + backup.position() + " bytesCopied="
                                + backup.bytesCopied() + (warning.isEmpty() ? "" : " complete=false"));
    }

    private JournalBackup.Result backUp(final Path journal) {
        try (Progress progress = Progress.start(terminal, "reading the journal: dir=" + journal)) {
            return JournalBackup.run(journal, target, progress::update);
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
