package io.fencegate.app.backup;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientCommand;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.BackupHistory;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.restore.Completeness;
import io.fencegate.assembly.restore.RestoredUp;
import io.fencegate.assembly.restore.RulesChange;
import io.fencegate.assembly.role.StoppedSequencer;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.checkin.TokenFloors;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.JournalRestore;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import io.fencegate.storage.PartitionFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate restore}: copies a backup into an empty journal directory and sets a token floor. */
@Command(
        name = "restore",
        description = {
            "Restore a gateway's journal from a backup.",
            "Verifies the backup, copies it into the empty journal directory of --dir or --config, and sets a token"
                    + " floor, so that no earlier token is accepted again. The floor is a new token from the sequencer. If"
                    + " 'fencegate up' is stopped, its sequencer is started for this. Writes after the backup are lost.",
            "The gateway's next init registers the restored journal in place of the old one.",
            "A rebuilt sequencer also gets the backup's access rules and limits. Rules or limits that were set in the"
                    + " sequencer are never overwritten."
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate restore /backup/fencegate --dir /var/lib/fencegate",
            "  $ fencegate restore /backup/fencegate --drill --dir /tmp/drill",
            "  $ fencegate restore /backup/fencegate --rules-only --credentials root.login",
            "",
            "Exit codes: 0 restored; 1 the sequencer refused the lease or, with --rules-only, the rules, or has others; 2 invalid usage, no backup, a journal is in"
                    + " the way, the floor is too low, the clock is wrong, or the disk is full; 3 sequencer unreachable; 4 the backup is"
                    + " incomplete or damaged."
        })
public final class RestoreCommand extends ClientCommand {
    private static final String FLOOR_ADVICE = "; pass --floor with a token above all that were issued before";

    @Parameters(paramLabel = "BACKUP", description = "One backup, or the TARGET of fencegate backup for the newest.")
    private Path backup;

    @Option(
            names = "--floor",
            paramLabel = "TOKEN",
            description = "Token floor, if no sequencer can be asked: a token above all that were issued before.")
    private String floorText;

    @Option(
            names = "--lease",
            paramLabel = "NAME",
            defaultValue = "fencegate.restore",
            description = "Resource whose lease is acquired for the new token, if the sequencer is of an earlier"
                    + " release. Default: fencegate.restore.")
    private String lease;

    @Option(
            names = "--rules-only",
            description = "Restore only the sequencer's access rules and limits. The gateway may keep running.")
    private boolean isRulesOnly;

    @Option(
            names = "--drill",
            description = "Restore a copy for a trial. It serves reads, refuses every token, and can never replace the"
                    + " real gateway. Needs no sequencer.")
    private boolean isDrill;

    private Path journalOfBackup;
    private long floor;

    /** Those of a sequencer in other processes. */
    private String endpoints = "";

    public RestoreCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        requireName(lease);
        if (isRulesOnly && floorText != null) {
            throw new CommandException(ExitCode.USAGE, "--rules-only restores no journal, so it takes no --floor");
        }
        if (isDrill && (isRulesOnly || floorText != null)) {
            throw new CommandException(ExitCode.USAGE, "--drill takes neither --floor nor --rules-only");
        }
        if (isDrill) {
            floor = TokenFloors.UNREACHABLE;
        } else if (floorText != null) {
            floor = floorText.contains("/") ? Formats.parseToken(floorText) : Formats.parseNumber("--floor", floorText);
        }
    }

    @Override
    protected int run(final Configuration settings, final Path directory) {
        final RulesRestore rules = new RulesRestore(
                settings,
                directory,
                terminal(),
                (config, action) -> withClient(config, client -> action.apply(client, principal())));
        if (isRulesOnly) {
            return rules.runAlone(backup, json());
        }
        return restoreJournal(settings, directory, rules);
    }

    private int restoreJournal(final Configuration settings, final Path directory, final RulesRestore rules) {
        PartitionDirectories.requireOneGateway(directory);
        GatewayDirectory.requireSingle(directory);
        final JournalConfig journal = new JournalConfig(
                DataDirectory.journalOf(settings, directory),
                settings.get(Settings.JOURNAL_SEGMENT_LENGTH),
                settings.get(Settings.JOURNAL_FREE_FLOOR),
                JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
        try {
            final JournalRestore restore = JournalRestore.prepare(backup, journal);
            requireSamePartition(restore.backup(), settings.get(Settings.GATEWAY_PARTITION));
            if (settings.get(Settings.GATEWAY_PARTITION).equals(Partition.WHOLE)) {
                requireSameIndex(restore.backup(), directory);
            }
            if (floorText == null && !isDrill) {
                journalOfBackup = Backups.journalOf(restore.backup());
                acquireFloor(settings, directory);
            }
            final boolean losesLeases = markIfSequencerIsLost(settings, directory);
            final Optional<String> doubt = Completeness.doubtOf(Manifest.read(restore.backup()));
            try (Progress progress = Progress.start(terminal(), "copying the backup")) {
                restore.run(new Floor(floor), progress::update);
            }
            StoredJournal.in(journal.directory()).onRestored();
            if (!isDrill && (floorText == null || floor < BackupHistory.GIVEN_FLOOR_RECORDED_MAX)) {
                new BackupHistory(restore.backup(), terminal()::printNotice).record(floor);
            }
            printResult(
                    restore,
                    journal.directory(),
                    isDrill ? RulesChange.Result.NONE : rules.runAfterJournal(restore.backup()),
                    doubt.isEmpty());
            doubt.map(RestoreNotices::ofDoubt).ifPresent(terminal()::printNotice);
            if (losesLeases) {
                terminal().printNotice(RestoreNotices.ofDelay(LeaseSettings.GRANT_DELAY_SAFE_MS));
            }
            return ExitCode.DONE.code();
        } catch (final FloorMissingException tooLow) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the token floor is too low, so nothing was restored: "
                            + tooLow.getMessage().replaceFirst(".* reason: ", "")
                            + "; leave out --floor to get one from the sequencer, or pass a higher one");
        } catch (final UnusableDirectoryException | JournalForeignException | JournalInUseException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage());
        } catch (final IOException | UncheckedIOException failed) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot restore: journal=" + journal.directory() + " reason=" + FailureText.reason(failed)
                            + "; the backup is unchanged: fix the cause and run this command again");
        } catch (final JournalCorruptException damaged) {
            throw new CommandException(
                    ExitCode.VIOLATION,
                    damaged.reason() + ": file=" + damaged.file()
                            + "; nothing was restored; name an earlier backup, or copy this one again");
        }
    }

    @Override
    protected int execute(final FencegateClient client) {
        floor = NewFloor.ofBackup(
                        client, endpoints, keyFile(), lease, journalOfBackup, new TerminalListener(terminal()))
                .token();
        return ExitCode.DONE.code();
    }

    /** A backup from before a split, with fewer partitions, is accepted, because it can be split again. */
    private static void requireSamePartition(final Path chosen, final Partition configured) throws IOException {
        final Path file = Backups.journalOf(chosen).resolve(PartitionFile.NAME);
        if (configured.equals(Partition.WHOLE) || Files.notExists(file)) {
            return;
        }
        final String stored =
                Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        if (stored.endsWith("/" + configured.count()) && !stored.equals(configured.toString())) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the backup belongs to another partition, so nothing was restored: backup=" + chosen + " partition="
                            + stored + " gateway.partition=" + configured + "; name this partition's backup");
        }
    }

    /** The directories of {@code up} have their partition in their name, and not in the settings. */
    private static void requireSameIndex(final Path chosen, final Path directory) {
        final Partition stored = StoredJournal.in(Backups.journalOf(chosen)).partition();
        final OptionalInt index = PartitionDirectories.indexOf(directory);
        if (index.isPresent() && index.getAsInt() % stored.count() != stored.index()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the backup belongs to another partition, so nothing was restored: backup=" + chosen + " partition="
                            + stored + " dir=" + directory
                            + "; name this partition's backup, or set gateway.partition");
        }
    }

    private void acquireFloor(final Configuration settings, final Path own) {
        final Path directory = PartitionDirectories.outerOf(own);
        if (hasSequencer() && !StoppedSequencer.isIn(settings, directory)) {
            endpoints = settings.get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
            super.run(settings, directory);
            return;
        }
        final boolean isExternal = settings.get(Settings.TOKENS_ISSUER).isExternal();
        final Path lost = outerOfLost(own);
        if (!isExternal && StoppedSequencer.isLost(settings, lost)) {
            floor = NewFloor.withoutSequencer(journalOfBackup, new TerminalListener(terminal()))
                    .token();
            return;
        }
        if (isExternal || !StoppedSequencer.isIn(settings, directory)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "there is no sequencer to get a token floor from; name one with --sequencer"
                            + FLOOR_ADVICE.replace(";", ", or")
                            + (isExternal
                                    ? ""
                                    : ". If the whole directory of fencegate up was lost, put its key back as "
                                            + DataDirectory.sealKey(lost) + ", and run this again"));
        }
        try (Components components = new Components(() -> false, new TerminalListener(terminal()))) {
            super.run(StoppedSequencer.launch(settings, directory, components), directory);
        }
    }

    /** Comes before the copy, so that no crash leaves a journal without the mark. */
    private boolean markIfSequencerIsLost(final Configuration settings, final Path own) throws IOException {
        final Path outer = outerOfLost(own);
        if (isDrill
                || hasSequencer()
                || settings.get(Settings.TOKENS_ISSUER).isExternal()
                || StoppedSequencer.isIn(settings, outer)) {
            return false;
        }
        new JournalDirectory(outer).make();
        RestoredUp.mark(outer);
        return true;
    }

    /** Returns the directory of {@code up}. One that was lost has no record of its partitions. */
    private static Path outerOfLost(final Path own) {
        return PartitionDirectories.indexOf(own).isPresent() ? own.getParent() : own;
    }

    private void printResult(
            final JournalRestore restore,
            final Path journal,
            final RulesChange.Result rules,
            final boolean isComplete) {
        terminal()
                .print(
                        json()
                                ? Json.text(RulesRestore.withOutcomes(
                                        Json.object()
                                                .put("backup", restore.backup().toString())
                                                .put("position", restore.position())
                                                .setAll(Json.exact("floor", floor))
                                                .put("journal", journal.toString())
                                                .put("complete", isComplete),
                                        rules))
                                : "RESTORED backup=" + restore.backup() + " position=" + restore.position() + " floor="
                                        + floor + " journal=" + journal + rules.text()
                                        + (isComplete ? "" : " complete=false"));
    }
}
