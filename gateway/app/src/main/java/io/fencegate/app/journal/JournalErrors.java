package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.IntSupplier;

/** Turns the exceptions of a journal into the errors of a command. Stateless. */
final class JournalErrors {
    private JournalErrors() {}

    /**
     * Runs a command's work on a directory, and returns its exit code.
     *
     * @param outcome the state that damage or a failed file operation leaves, such as "nothing was changed"
     */
    static int explained(final Path directory, final String outcome, final IntSupplier work) {
        try {
            return work.getAsInt();
        } catch (final JournalForeignException | JournalInUseException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage());
        } catch (final JournalTrimmedException trimmed) {
            throw new CommandException(ExitCode.REFUSED, trimmed.getMessage());
        } catch (final UncheckedIOException failed) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot use the journal: dir=" + directory + " reason=" + FailureText.describe(failed) + "; "
                            + outcome + ": fix the cause and run this command again");
        } catch (final JournalCorruptException | CorruptFileException damaged) {
            throw new CommandException(
                    ExitCode.VIOLATION,
                    damaged.getMessage() + "; " + outcome + "; see: fencegate audit --verify " + directory);
        }
    }
}
