package io.fencegate.app.journal;

import io.fencegate.app.cli.ConfiguredCommand;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.Site;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalInUseException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code fencegate journal split}: gives a stopped deployment more partitions. */
@Command(
        name = "split",
        description = {
            "Split the gateways of a stopped deployment into more partitions.",
            "Writes and verifies a data directory DIR/partitionI for each new partition, and retires the old journals,"
                    + " which can be read but never serve again. Fences, offsets, positions and tickets stay valid. If"
                    + " the command is interrupted, run it again."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate journal split --partitions 4 --dir /var/lib/fencegate",
            "",
            "Exit codes: 0 split, now or before; 2 invalid usage, a gateway is running, the members differ, the"
                    + " floor is too low or missing, or the disk is full; 3 sequencer unreachable; 4 a journal is damaged."
        })
public final class SplitCommand extends ConfiguredCommand {

    @Option(
            names = "--partitions",
            paramLabel = "COUNT",
            required = true,
            description = "The new number of partitions of the whole deployment: a multiple of the current one.")
    private int count;

    @Option(
            names = "--ends",
            paramLabel = "END",
            split = ",",
            description = "For members on separate hosts: where each member's journal ends, as this command prints it"
                    + " on that member's host.")
    private List<String> ends = new ArrayList<>();

    @Option(
            names = "--floor",
            paramLabel = "TOKEN",
            description = "Token floor: refuse all tokens below TOKEN. If a single gateway's journal is a copy, the"
                    + " default is a new token from the sequencer. Use 0 if no fence can be missing.")
    private String floor;

    public SplitCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Configuration configuration) {
        final Path directory = directory();
        if (count < 2 || count > Partition.COUNT_MAX) {
            throw SplitParent.refusal("out of range: --partitions " + count + "; expected 2 to " + Partition.COUNT_MAX);
        }
        if (!Files.isDirectory(directory)) {
            throw SplitParent.refusal("no such directory: dir=" + directory);
        }
        PartitionDirectories.requireOutsideOfUp(directory);
        final JournalConfig journal = new Site(configuration, directory, OptionalInt.empty())
                .journalConfig(DataDirectory.journalOf(configuration, directory));
        try {
            splitLocked(directory, new DirectorySplit.Options(journal, floor(), ends));
        } catch (final FloorMissingException missing) {
            final Floor fetched = NewFloor.ofJournals(
                            configuration,
                            directory,
                            singleJournals(directory, journal),
                            new TerminalListener(terminal()))
                    .orElseThrow(() -> SplitParent.refusal(missing.getMessage() + NewFloor.NO_SEQUENCER));
            splitLocked(directory, new DirectorySplit.Options(journal, fetched, ends));
        }
        return ExitCode.DONE.code();
    }

    private void splitLocked(final Path directory, final DirectorySplit.Options choices) {
        final DataDirectory lock = DataDirectory.lock(directory, "up");
        try {
            JournalErrors.explained(directory, "nothing was lost", () -> {
                print(directory, split(directory, choices));
                return ExitCode.DONE.code();
            });
        } finally {
            lock.close();
        }
    }

    private static List<Path> singleJournals(final Path directory, final JournalConfig whole) {
        final int partitions = PartitionDirectories.countOf(directory);
        return partitions == 0
                ? List.of(whole.directory())
                : IntStream.range(0, partitions)
                        .mapToObj(index -> DataDirectory.journal(PartitionDirectories.of(directory, index)))
                        .toList();
    }

    private boolean split(final Path directory, final DirectorySplit.Options choices) {
        try (Progress progress = Progress.start(terminal(), "splitting " + directory)) {
            return new DirectorySplit(directory, count, choices, progress::update).run();
        } catch (final JournalInUseException running) {
            throw SplitParent.refusal(running.getMessage() + "; stop the gateway before a split");
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Floor floor() {
        if (floor == null) {
            return Floor.NOT_GIVEN;
        }
        return "0".equals(floor) ? Floor.NOTHING_LOST : new Floor(Formats.parseToken(floor));
    }

    private void print(final Path directory, final boolean isNew) {
        final List<Partition> children = DirectorySplit.childrenIn(directory, count);
        for (final Partition child : children) {
            final String own = PartitionDirectories.of(directory, child.index()).toString();
            print(Json.object().put("partition", child.toString()).put("dir", own));
        }
        terminal()
                .printNotice((isNew ? "split; the old journals are retired" : "already split; nothing was changed")
                        + ". Start "
                        + (children.size() == count && count <= Settings.PARTITIONS_MAX && ends.isEmpty()
                                ? "fencegate up with --partitions " + count + ", or "
                                : "")
                        + "a gateway for each directory with its gateway.partition, and give clients all " + count
                        + " gateways in order");
    }
}
