package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfiguredCommand;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalImport;
import io.fencegate.journal.JournalReport;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate journal import}: seeds a new replicated gateway with an existing journal. */
@Command(
        name = "import",
        description = {
            "Import a journal into a new replicated gateway.",
            "Copies and verifies the journal of a stopped gateway into one member's directory under --dir, and"
                    + " retires the source, which can be read but never serves again. The other members start empty"
                    + " and copy it. If the command is interrupted, run it again."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate journal import /var/lib/fencegate --dir /var/lib/fencegate",
            "",
            "Exit codes: 0 imported; 2 invalid usage, the source is in use or retired, the member has data, the"
                    + " floor is too low or missing, or the disk is full; 3 sequencer unreachable; 4 the source is damaged."
        })
public final class ImportCommand extends ConfiguredCommand {

    @Parameters(paramLabel = "SOURCE", description = "Journal directory, or the data directory that contains it.")
    private Path source;

    @Option(names = "--node", paramLabel = "I", description = "The member that gets the journal. Default: 0.")
    private int node;

    @Option(
            names = "--floor",
            paramLabel = "TOKEN",
            description = "Token floor: refuse all tokens below TOKEN. If SOURCE is a surviving member's journal or a"
                    + " copy, the default is a new token from the sequencer. Use 0 if no fence can be missing.")
    private String floor;

    public ImportCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Configuration configuration) {
        if (node < 0 || node >= GatewayDirectory.MEMBERS_MAX) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "no such member: --node " + node + "; expected 0 to " + (GatewayDirectory.MEMBERS_MAX - 1));
        }
        final Path directory = directory();
        final Path journal = MemberConfig.journalOf(GatewayDirectory.member(directory, node));
        final Path from = JournalChoice.only(source);
        DataDirectory.requireNoBackup(from);
        PartitionDirectories.requireOneGateway(directory);
        final DataDirectory lock = DataDirectory.lock(directory, "import");
        try {
            requireNoCluster(directory);
            return JournalErrors.explained(from, "nothing was lost", () -> {
                print(importInto(from, journal, configuration, directory), journal);
                terminal()
                        .printNotice("imported; the source is retired. Start member " + node
                                + " here, and all the others with empty directories");
                return ExitCode.DONE.code();
            });
        } finally {
            lock.close();
        }
    }

    /** A second journal, or an old Raft log, on any member would contradict the imported one. */
    private void requireNoCluster(final Path directory) {
        for (int id = 0; id < GatewayDirectory.MEMBERS_MAX; id++) {
            final Path member = GatewayDirectory.member(directory, id);
            final Path journal = MemberConfig.journalOf(member);
            final boolean hasOther = id != node && (Files.exists(journal) || JournalImport.isUnfinished(journal));
            if (hasOther || Files.exists(member.resolve("cluster"))) {
                throw new CommandException(
                        ExitCode.USAGE,
                        "the member already has data: dir=" + member + "; an import starts a new cluster: stop all"
                                + " members and move their directories away, or choose another --dir");
            }
        }
    }

    private JournalReport importInto(
            final Path from, final Path journal, final Configuration configuration, final Path directory) {
        final JournalConfig config = new Site(configuration, directory, OptionalInt.empty()).journalConfig(journal);
        try {
            final Floor given = floor();
            try {
                return importWith(given, from, config);
            } catch (final FloorMissingException missing) {
                final Floor fetched = NewFloor.ofJournals(
                                configuration, directory, List.of(from), new TerminalListener(terminal()))
                        .orElseThrow(() -> missing);
                return importWith(fetched, from, config);
            }
        } catch (final FloorMissingException missing) {
            throw new CommandException(ExitCode.USAGE, missing.getMessage() + NewFloor.NO_SEQUENCER);
        }
    }

    private static JournalReport importWith(final Floor floor, final Path from, final JournalConfig target) {
        final StoredJournal source = StoredJournal.in(from);
        source.requireNew(floor);
        if (source.wouldLoseBinding(floor)) {
            throw new FloorMissingException(
                    from, "this journal was restored and has crashed since, so its import needs a new floor above 0");
        }
        final JournalReport report = JournalImport.run(from, target, floor);
        source.handOver(target.directory().getParent(), floor.equals(Floor.NOTHING_LOST));
        if (JournalIdentity.storedFloor(target.directory()) < floor.token()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "an earlier run has imported this journal with a lower token floor: journal=" + target.directory()
                            + "; to raise it, run fencegate init for that member with --replace and this --floor");
        }
        return report;
    }

    private Floor floor() {
        if (floor == null) {
            return Floor.NOT_GIVEN;
        }
        return "0".equals(floor) ? Floor.NOTHING_LOST : new Floor(Formats.parseToken(floor));
    }

    private void print(final JournalReport report, final Path journal) {
        print(Json.object()
                .put("positionLast", report.positionLast())
                .put("resources", report.resources())
                .put("journal", journal.toString()));
    }
}
