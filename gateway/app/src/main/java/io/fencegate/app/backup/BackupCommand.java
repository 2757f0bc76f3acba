package io.fencegate.app.backup;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.journal.JournalChoice;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientCommand;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.LastBackup;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.restore.Completeness;
import io.fencegate.assembly.restore.RestoreInfo;
import io.fencegate.assembly.restore.SequencerRules;
import io.fencegate.client.FencegateClient;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.replica.backup.CompletenessCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate backup}: adds a verified backup of a journal to a target directory. */
@Command(
        name = "backup",
        description = {
            "Back up a gateway's journal, also while it runs.",
            "Adds a verified, numbered backup to TARGET. It has every write that was acknowledged before the command began,"
                    + " and shares unchanged segments with the previous backup. Keys and credentials are not included.",
            "It also saves the access rules and limits of the sequencer that runs in DIR, or that the options name. If it"
                    + " cannot read them, it keeps the previous backup's, warns, and prints rules=previous or rules=missing.",
            "For a member of a replicated gateway, it first asks the leader and waits for the member to catch up. If that"
                    + " is not possible, it adds no backup. A single gateway, or the only host of a cluster, may be stopped."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate backup /var/lib/fencegate /backup/fencegate --config fencegate.properties",
            "",
            "Exit codes: 0 success; 2 invalid usage, no journal, or the target is unusable or full;"
                    + " 3 acknowledged writes may be missing; 4 the journal is damaged."
        })
public final class BackupCommand extends ClientCommand {
    private static final String UNCHANGED = "; no backup was added, and earlier ones are unchanged";
    private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(15);

    /** What a journal's path has after its data directory. */
    private static final Pattern INSIDE_DATA = Pattern.compile("(/partition\\d+)?(/gateway/node\\d)?(/journal)?$");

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
            names = "--allow-incomplete",
            description =
                    "Add the backup even if acknowledged writes may be missing. It then prints complete=false, and"
                            + " so does every restore of it.")
    private boolean isIncompleteAllowed;

    @Option(names = "--require-complete", hidden = true, description = "The default.")
    private boolean isCompleteRequired;

    private SequencerRules current;

    public BackupCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected Optional<Path> defaultDirectory() {
        final Path given = directory.toAbsolutePath().normalize();
        return Optional.of(Path.of("/" + INSIDE_DATA.matcher(given.toString()).replaceFirst("")));
    }

    @Override
    protected void prepare() {
        if (isCompleteRequired && isIncompleteAllowed) {
            throw new CommandException(ExitCode.USAGE, "pass either --require-complete or --allow-incomplete");
        }
    }

    @Override
    protected int execute(final FencegateClient client) {
        current = SequencerRules.read(client);
        return ExitCode.DONE.code();
    }

    @Override
    protected int run(final Configuration settings, final Path dataDirectory) {
        final Instant began = Instant.now();
        final Path journal = JournalChoice.longest(directory, terminal());
        final CompletenessCheck.Result check = checkCompleteness(journal);
        check.doubt().ifPresent(this::requireAllowed);
        final RulesBackup rules =
                readRules(settings, dataDirectory, check.doubt().isEmpty() ? recordedRules(journal) : Optional.empty());
        final JournalBackup.Result backup = backUp(journal, rules, check);
        final Optional<String> warning = check.doubtAt(backup.position()).map(BackupCommand::warningOf);
        final boolean isExternal = settings.get(Settings.TOKENS_ISSUER).isExternal() && !hasSequencer();
        final Optional<String> rulesWarning = isExternal ? Optional.empty() : rules.warning();
        printResult(backup, warning, isExternal ? "none" : rules.origin().label(), rulesWarning);
        warning.ifPresent(text -> terminal().printNotice("warning: " + text));
        rulesWarning.ifPresent(text -> terminal().printNotice("warning: " + text));
        if (warning.isEmpty()) {
            homeOf(journal, settings, dataDirectory).ifPresent(home -> recordBackup(home, began));
        }
        return ExitCode.DONE.code();
    }

    private void requireAllowed(final String doubt) {
        if (!isIncompleteAllowed) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    warningOf(doubt) + UNCHANGED + ". Back up a running member once fencegate status exits with 0, or"
                            + " pass --allow-incomplete to keep what this one has");
        }
    }

    /** Returns the data directory whose servers use a journal. A copy of a journal has none. */
    private static Optional<Path> homeOf(final Path journal, final Configuration settings, final Path dataDirectory) {
        final Path given = journal.toAbsolutePath().normalize();
        final Path home = RestoreInfo.homeOf(given);
        if (!home.equals(given.getParent()) || DataDirectory.hadJournal(home)) {
            return Optional.of(home);
        }
        final Path configured = DataDirectory.journalOf(settings, dataDirectory);
        return Optional.of(dataDirectory)
                .filter(DataDirectory::hadJournal)
                .filter(any -> configured.toAbsolutePath().normalize().equals(given));
    }

    private void recordBackup(final Path home, final Instant began) {
        try {
            LastBackup.record(home, began);
        } catch (final IOException failed) {
            terminal()
                    .printNotice("warning: the server's metrics will not show this backup: dir=" + home + " reason="
                            + FailureText.reason(failed) + "; back up as a user who may write there");
        }
    }

    /** A host of {@code fencegate server} keeps the rules in a file, which needs neither a login nor a running server. */
    private static Optional<RulesBackup> recordedRules(final Path journal) {
        try {
            return Optional.of(RestoreInfo.read(RestoreInfo.homeOf(journal)).rules())
                    .filter(lines -> !lines.isEmpty())
                    .map(lines -> RulesBackup.of(SequencerRules.parse(lines)));
        } catch (final IOException | IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }

    /** The journal is backed up whatever happens here. */
    private RulesBackup readRules(
            final Configuration settings, final Path dataDirectory, final Optional<RulesBackup> recorded) {
        if (!hasSequencer()) {
            return recorded.orElse(RulesBackup.failed("no sequencer is known; name it with --config or --sequencer"));
        }
        try {
            super.run(RulesRestore.withShortTimeout(settings), dataDirectory);
            return RulesBackup.of(current);
        } catch (final RuntimeException failed) {
            return recorded.orElse(RulesBackup.failed(RulesRestore.reasonOf(failed)));
        }
    }

    private static String warningOf(final String doubt) {
        return "the backup may lack acknowledged writes: " + doubt;
    }

    private CompletenessCheck.Result checkCompleteness(final Path journal) {
        final Progress progress = Progress.start(terminal(), "waiting for the leader to confirm the journal's end");
        try {
            return Completeness.await(journal, MEMBER_TIMEOUT);
        } catch (final UncheckedIOException failed) {
            throw new CommandException(ExitCode.USAGE, FailureText.describe(failed) + UNCHANGED);
        } finally {
            progress.close();
        }
    }

    private void printResult(
            final JournalBackup.Result backup,
            final Optional<String> warning,
            final String rules,
            final Optional<String> rulesWarning) {
        final ObjectNode json = Json.object()
                .put("backup", backup.directory().toString())
                .put("position", backup.position())
                .put("bytesCopied", backup.bytesCopied())
                .put("complete", warning.isEmpty());
        warning.ifPresent(text -> json.put("warning", text));
        json.put("rules", rules);
        rulesWarning.ifPresent(text -> json.put("rulesWarning", text));
        backup.chain().ifPresent(checkpoint -> json.put("chain", checkpoint.toString()));
        print(
                json,
                "BACKED_UP backup=" + backup.directory() + " position=" + backup.position()
                        + " bytesCopied=" + backup.bytesCopied()
                        + backup.chain()
                                .map(checkpoint -> " chain=" + checkpoint)
                                .orElse("")
                        + " rules=" + rules + (warning.isEmpty() ? "" : " complete=false"));
    }

    /** Called before the copy gets its name, so that one which ends too early never passes for complete. */
    private List<String> clusterLines(final Path journal, final Optional<String> doubt) {
        doubt.ifPresent(this::requireAllowed);
        return Stream.concat(hostLines(journal).stream(), doubt.map(Completeness::lineOf).stream())
                .toList();
    }

    private List<String> hostLines(final Path journal) {
        try {
            return RestoreInfo.read(RestoreInfo.homeOf(journal)).clusterLines();
        } catch (final IOException unusable) {
            terminal().printNotice("warning: the backup lacks the cluster's hosts: " + FailureText.describe(unusable));
            return List.of();
        }
    }

    private JournalBackup.Result backUp(
            final Path journal, final RulesBackup rules, final CompletenessCheck.Result check) {
        try (Progress progress = Progress.start(terminal(), "reading the journal: dir=" + journal)) {
            return JournalBackup.run(
                    journal,
                    target,
                    rules::choose,
                    position -> clusterLines(journal, check.doubtAt(position)),
                    progress::update);
        } catch (final UnusableDirectoryException | JournalForeignException | JournalTrimmedException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage() + UNCHANGED);
        } catch (final IOException | UncheckedIOException failed) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot back up: target=" + target + " reason=" + FailureText.reason(failed) + UNCHANGED);
        } catch (final JournalCorruptException damaged) {
            throw new CommandException(
                    ExitCode.VIOLATION,
                    damaged.getMessage() + UNCHANGED + "; see: fencegate audit --verify " + journal);
        }
    }
}
