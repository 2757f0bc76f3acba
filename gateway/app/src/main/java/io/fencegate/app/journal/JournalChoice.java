package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Picks the journal for a command that reads one, where a data directory may hold those of several members. */
public final class JournalChoice {
    private JournalChoice() {}

    /** Returns the journal with the highest position, and prints its path if there are several. */
    public static Path longest(final Path directory, final Terminal terminal) {
        final List<Path> journals = GatewayDirectory.findJournals(directory);
        Path longest = journals.get(0);
        if (journals.size() > 1) {
            long positionMax = 0;
            for (final Path journal : journals) {
                final long position = positionOf(journal, terminal);
                longest = position > positionMax ? journal : longest;
                positionMax = Math.max(position, positionMax);
            }
            terminal.printNotice("reading " + longest + "; for another member, name its directory");
        }
        return longest;
    }

    /** Returns the journal, or throws USAGE if there are several. */
    static Path only(final Path directory) {
        final List<Path> journals = GatewayDirectory.findJournals(directory);
        if (journals.size() > 1) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the directory holds the journals of " + journals.size() + " members: dir=" + directory
                            + "; name one, such as " + journals.get(0));
        }
        return journals.get(0);
    }

    private static long positionOf(final Path journal, final Terminal terminal) {
        try {
            return LastRecord.of(journal, false).position();
        } catch (final JournalCorruptException
                | JournalForeignException
                | JournalTrimmedException
                | UncheckedIOException unreadable) {
            terminal.printNotice("cannot read " + journal + ": " + unreadable.getMessage());
            return 0;
        }
    }
}
