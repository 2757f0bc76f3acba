package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.journal.JournalHash;
import java.nio.file.Path;
import picocli.CommandLine.Command;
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
public final class DigestCommand extends JournalDirectoryCommand {

    @Option(names = "--from", paramLabel = "POSITION", description = "First position. Default: the oldest retained.")
    private long from = 1;

    @Option(names = "--to", paramLabel = "POSITION", description = "Last position, inclusive. Default: the newest.")
    private long to = Long.MAX_VALUE;

    public DigestCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Path directory) {
        if (Math.max(1, from) > to) {
            throw new CommandException(ExitCode.USAGE, "the range is empty: --from " + from + " --to " + to);
        }
        for (final Path journal : GatewayDirectory.findJournals(directory)) {
            final JournalHash hash = JournalHash.ofLogical(journal, Math.max(1, from), to);
            print(Json.object()
                    .put("positionFirst", hash.positionFirst())
                    .put("positionLast", hash.positionLast())
                    .put("sha256", hash.sha256())
                    .put("journal", journal.toString()));
        }
        return ExitCode.DONE.code();
    }
}
