package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.cli.JsonObject;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.cli.Progress;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import io.fencegate.app.launch.DataDirectory;
import io.fencegate.app.launch.Gateways;
import io.fencegate.app.launch.PartitionDirectories;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
            "Exit codes: 0 split, now or before; 2 invalid usage, a gateway is running, the members differ, a floor"
                    + " is needed, or the disk is full; 4 a journal is damaged."
        })
public final class SplitCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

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
            description = "Token floor: refuse all tokens below TOKEN. Required if a single gateway's journal is a"
                    + " copy; use a newly issued token, or 0 if no fence can be missing.")
    private String floor;

    public SplitCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return options.run(terminal, output.json(), Map.of(), this::execute);
    }

    private int execute(final Configuration configuration) {
        final Path directory = options.directory(terminal);
        if (count < 2 || count > Partition.COUNT_MAX) {
            throw SplitParent.refusal("out of range: --partitions " + count + "; expected 2 to " + Partition.COUNT_MAX);
        }
        if (!Files.isDirectory(directory)) {
            throw SplitParent.refusal("no such directory: dir=" + directory);
        }
        PartitionDirectories.requireOutsideOfUp(directory);
        final JournalConfig journal = new JournalConfig(
                Gateways.journalOf(configuration, directory),
                configuration.get(Settings.JOURNAL_SEGMENT_LENGTH),
                configuration.get(Settings.JOURNAL_FREE_FLOOR),
                JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
        final DirectorySplit.Options choices = new DirectorySplit.Options(journal, floor(), ends);
        final DataDirectory lock = DataDirectory.lock(directory, "up");
        try {
            print(directory, split(directory, choices));
        } finally {
            lock.close();
        }
        return ExitCode.DONE.code();
    }

    private boolean split(final Path directory, final DirectorySplit.Options choices) {
        try (Progress progress = Progress.start(terminal, "splitting " + directory)) {
            return new DirectorySplit(directory, count, choices, progress::update).run();
        } catch (final FloorMissingException missing) {
            throw SplitParent.refusal(missing.getMessage() + "; pass --floor TOKEN with a newly issued token"
                    + " (fencegate acquire ANY-NAME --ttl 1s --json), or --floor 0 if no fence can be missing");
        } catch (final JournalInUseException running) {
            throw SplitParent.refusal(running.getMessage() + "; stop the gateway before a split");
        } catch (final JournalForeignException refused) {
            throw SplitParent.refusal(refused.getMessage());
        } catch (final IOException | UncheckedIOException failed) {
            throw SplitParent.refusal("cannot split: dir=" + directory + " reason=" + Failures.describe(failed)
                    + "; nothing was lost: fix the cause and run this command again");
        } catch (final JournalCorruptException | CorruptFileException damaged) {
            throw new CommandException(
                    ExitCode.VIOLATION, damaged.getMessage() + "; nothing was lost; see: fencegate audit --verify");
        }
    }

    private Floor floor() {
        if (floor == null) {
            return Floor.UNTOLD;
        }
        return "0".equals(floor) ? Floor.NONE : new Floor(Formats.parseToken(floor));
    }

    private void print(final Path directory, final boolean isNew) {
        final List<Partition> children = DirectorySplit.childrenIn(directory, count);
        for (final Partition child : children) {
            final String own = PartitionDirectories.of(directory, child.index()).toString();
            terminal.print(
                    output.json()
                            ? new JsonObject()
                                    .put("partition", child.toString())
                                    .put("dir", own)
                                    .toString()
                            : "partition=" + child + " dir=" + own);
        }
        terminal.printNotice((isNew ? "split; the old journals are retired" : "already split; nothing was changed")
                + ". Start "
                + (children.size() == count && count <= Settings.PARTITIONS_MAX && ends.isEmpty()
                        ? "fencegate up with --partitions " + count + ", or "
                        : "")
                + "a gateway for each directory with its gateway.partition, and give clients all " + count
                + " gateways in order");
    }
}
