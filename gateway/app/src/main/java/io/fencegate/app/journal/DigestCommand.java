package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.journal.JournalHash;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.LogicalHash;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate journal digest}: prints a hash for comparing the members' journals. */
@Command(
        name = "digest",
        description = {
            "Print a hash of the records for comparing members.",
            "Members of a replicated gateway print the same hash for the same range of positions. The gateway may be"
                    + " running. Prints a line for each member in DIR, with the range that it could hash."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate journal digest /var/lib/fencegate --to 1204",
            "",
            "Exit codes: 0 printed; 1 retention has removed the range; 2 invalid usage, or no journal;"
                    + " 4 the journal is damaged."
        })
public final class DigestCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private JournalLocation location;

    @Option(names = "--from", paramLabel = "POSITION", description = "First position. Default: the oldest retained.")
    private long from = 1;

    @Option(names = "--to", paramLabel = "POSITION", description = "Last position, inclusive. Default: the newest.")
    private long to = Long.MAX_VALUE;

    public DigestCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return location.run(terminal, output.json(), this::execute);
    }

    private int execute() {
        if (Math.max(1, from) > to) {
            throw new CommandException(ExitCode.USAGE, "the range is empty: --from " + from + " --to " + to);
        }
        for (final Path journal : GatewayDirectory.findJournals(location.directory())) {
            final JournalHash hash = hash(journal);
            terminal.print(
                    output.json()
                            ? Json.text(Json.object()
                                    .put("positionFirst", hash.positionFirst())
                                    .put("positionLast", hash.positionLast())
                                    .put("sha256", hash.sha256())
                                    .put("journal", journal.toString()))
                            : "positionFirst=" + hash.positionFirst() + " positionLast=" + hash.positionLast()
                                    + " sha256=" + hash.sha256() + " journal=" + journal);
        }
        return ExitCode.DONE.code();
    }

    private JournalHash hash(final Path journal) {
        try {
            return LogicalHash.of(journal, Math.max(1, from), to);
        } catch (final JournalForeignException invalid) {
            throw new CommandException(ExitCode.USAGE, invalid.getMessage());
        } catch (final UncheckedIOException failed) {
            throw new CommandException(ExitCode.USAGE, FailureText.describe(failed));
        } catch (final JournalTrimmedException trimmed) {
            throw new CommandException(ExitCode.REFUSED, trimmed.getMessage());
        } catch (final JournalCorruptException damaged) {
            throw new CommandException(
                    ExitCode.VIOLATION, damaged.getMessage() + "; see: fencegate audit --verify " + journal);
        }
    }
}
