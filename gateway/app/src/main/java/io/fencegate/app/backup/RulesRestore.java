package io.fencegate.app.backup;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.restore.Restore;
import io.fencegate.assembly.restore.RulesChange;
import io.fencegate.assembly.restore.RulesChange.Outcome;
import io.fencegate.assembly.restore.RulesChange.Result;
import io.fencegate.assembly.restore.SequencerRules;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Puts a backup's access rules and limits into a sequencer in which they were never changed.
 *
 * <p>Runs on the main thread.
 */
final class RulesRestore {
    private static final String SHORT_TIMEOUT = "5s";

    private final SurvivingSequencer sequencer;
    private final Supplier<String> principal;
    private final Terminal terminal;

    /** {@code principal} returns the name of the command's login. */
    RulesRestore(final SurvivingSequencer sequencer, final Supplier<String> principal, final Terminal terminal) {
        this.sequencer = sequencer;
        this.principal = principal;
        this.terminal = terminal;
    }

    /** Shortens the default timeout, for a command that succeeds without the sequencer too. */
    static Configuration withShortTimeout(final Configuration settings) {
        return settings.origin(Settings.CLIENT_TIMEOUT).equals(Configuration.DEFAULT_ORIGIN)
                ? settings.with(Map.of(Settings.CLIENT_TIMEOUT, SHORT_TIMEOUT), "the command")
                : settings;
    }

    /** Adds the outcomes of a restore of rules to an object, and returns the object. */
    static ObjectNode withOutcomes(final ObjectNode json, final RulesChange.Result result) {
        return json.put("accessRules", result.access().label())
                .put("limits", result.limits().label());
    }

    /** Describes a client's failure, which may also be that of its media driver. */
    static String reasonOf(final RuntimeException failure) {
        return failure instanceof CommandException || failure instanceof AssemblyException
                ? failure.getMessage()
                : FailureText.describe(failure);
    }

    /** Restores the rules of a backup whose journal has been restored. A failure is only a warning. */
    Result runAfter(final Restore.Result journal) {
        try {
            final SequencerRules saved = SequencerRules.parse(journal.rules());
            return restore(saved, withShortTimeout(sequencer.settings()), sequencer.isInDirectory(), false);
        } catch (final RuntimeException failed) {
            terminal.printNotice(
                    "warning: the sequencer's access rules and limits were not restored: " + reasonOf(failed)
                            + "; if it was rebuilt, run: fencegate restore " + journal.source() + " --rules-only");
            return new Result(Outcome.FAILED, Outcome.FAILED);
        }
    }

    /**
     * Runs {@code restore --rules-only}, which also finishes an interrupted restore of the rules.
     *
     * @param source one backup, or a directory of backups
     * @return the exit code
     */
    int runAlone(final Path source, final boolean isJson) {
        final Path backup = choose(source);
        final SequencerRules saved = read(backup)
                .orElseThrow(() -> new CommandException(
                        ExitCode.USAGE,
                        "the backup lacks the sequencer's access rules and limits: backup=" + backup
                                + "; name another backup, or set them with fencegate sequencer access and limits"));
        final boolean isStopped = !sequencer.isNamed() && sequencer.isInDirectory();
        final Result result = restore(saved, sequencer.settings(), isStopped, true);
        final ObjectNode json = Json.object()
                .put("backup", backup.toString())
                .put("savedAt", saved.savedAt().toString());
        terminal.print(
                isJson
                        ? Json.text(withOutcomes(json, result))
                        : "RULES backup=" + backup + " savedAt=" + saved.savedAt() + " accessRules="
                                + result.access().label() + " limits="
                                + result.limits().label());
        if (result.access() != Outcome.KEPT && result.limits() != Outcome.KEPT) {
            return ExitCode.DONE.code();
        }
        terminal.printError("the sequencer keeps its " + (result.access() == Outcome.KEPT ? "access rules" : "limits")
                + ", which were set since it was built and differ from the backup's; those are listed in "
                + backup.resolve("manifest") + "; make changes with fencegate sequencer access and limits");
        return ExitCode.REFUSED.code();
    }

    private Result restore(
            final SequencerRules saved, final Configuration client, final boolean isStopped, final boolean mayResume) {
        return saved.isEmpty()
                ? Result.NONE
                : sequencer.call(
                        client,
                        isStopped,
                        connected -> new RulesChange(connected, principal.get(), terminal::printNotice)
                                .apply(saved, mayResume));
    }

    private static Path choose(final Path source) {
        final Backups backups = new Backups(source);
        try {
            final Optional<Path> newest = Files.isDirectory(source) ? backups.newest() : Optional.empty();
            return backups.isOneBackup()
                    ? source
                    : newest.orElseThrow(() -> new CommandException(
                            ExitCode.USAGE,
                            "there is no backup: dir=" + source
                                    + "; name the target of fencegate backup, or one backup in it"));
        } catch (final IOException failed) {
            throw unreadable(source, failed);
        }
    }

    private static Optional<SequencerRules> read(final Path backup) {
        try {
            final List<String> lines = Manifest.read(backup).sequencer();
            return lines.isEmpty() ? Optional.empty() : Optional.of(SequencerRules.parse(lines));
        } catch (final IOException failed) {
            throw unreadable(backup, failed);
        } catch (final JournalCorruptException damaged) {
            throw new CommandException(
                    ExitCode.VIOLATION, damaged.reason() + ": file=" + damaged.file() + "; name an earlier backup");
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.VIOLATION, invalid.getMessage());
        }
    }

    private static CommandException unreadable(final Path backup, final IOException failure) {
        return new CommandException(
                ExitCode.USAGE, "cannot read the backup: dir=" + backup + " reason=" + FailureText.reason(failure));
    }
}
