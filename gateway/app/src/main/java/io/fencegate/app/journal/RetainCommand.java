package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Readers;
import io.fencegate.assembly.config.SettingReader;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalRetention;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code fencegate journal retain}: removes old segments. */
@Command(
        name = "retain",
        description = {
            "Remove old journal segments.",
            "All fences, each resource's last record, and the untrimmed records of kept resources stay."
                    + " Such records are copied to files of their own first. The gateway may be running;"
                    + " it does this automatically if journal.retain.length or journal.retain.age is set."
                    + " If DIR holds several members, prints a line for each."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate journal retain ~/.local/state/fencegate --last 100g",
            "  $ fencegate journal retain ~/.local/state/fencegate --older-than 7d --dry-run",
            "  $ fencegate journal retain ~/.local/state/fencegate --before 1204",
            "  positionFirst=1187 segments=3 bytes=201326592",
            "",
            "Exit codes: 0 removed, or nothing to remove; 2 invalid usage, no journal, a gateway is"
                    + " starting on it, or files cannot be written; 4 the journal is damaged (damaged segments"
                    + " are not removed)."
        })
public final class RetainCommand extends JournalDirectoryCommand {
    /** The bytes of history that one step reads and removes. An interrupted command loses at most one step. */
    private static final long STEP_LENGTH = 4L << 30;

    @ArgGroup(multiplicity = "1")
    private Limit limit;

    @Option(names = "--dry-run", description = "Print what would be removed, and change nothing.")
    private boolean isDryRun;

    /** The options that select what is removed; exactly one is required. */
    private static final class Limit {
        @Option(
                names = "--before",
                paramLabel = "POSITION",
                required = true,
                description = "Remove segments that hold only records before this position.")
        private Long before;

        @Option(
                names = "--last",
                paramLabel = "SIZE",
                required = true,
                description = "Remove the oldest segments until SIZE is left, such as 500m or 100g.")
        private String last;

        @Option(
                names = "--older-than",
                paramLabel = "AGE",
                required = true,
                description = "Remove segments that hold only records older than AGE, such as 12h or 7d.")
        private String olderThan;
    }

    public RetainCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Path directory) {
        GatewayDirectory.findJournals(directory).forEach(this::retain);
        return ExitCode.DONE.code();
    }

    @Override
    protected String outcomeOfFailure() {
        return "removal stopped at the damage or the failure";
    }

    private void retain(final Path journal) {
        final JournalRetention.Removed removed = remove(journal);
        print(
                Json.object()
                        .put("positionFirst", removed.positionFirst())
                        .put("segments", removed.segments())
                        .put("bytes", removed.bytes())
                        .put("dryRun", isDryRun),
                "positionFirst=" + removed.positionFirst() + " segments=" + removed.segments() + " bytes="
                        + removed.bytes() + (isDryRun ? " dryRun=true" : ""));
        if (isDryRun && removed.positionFirst() > 1) {
            terminal()
                    .printNotice("history before position " + removed.positionFirst()
                            + " would be removed, except for each resource's last record and the untrimmed records"
                            + " of kept resources; bytes does not subtract the space that their copies would take");
        }
    }

    private JournalRetention.Removed remove(final Path journal) {
        if (isDryRun) {
            return stepOf(JournalRetention.dryRun(journal), Long.MAX_VALUE).get();
        }
        final Supplier<JournalRetention.Removed> step = stepOf(new JournalRetention(journal), STEP_LENGTH);
        JournalCheckpoint.write(journal, 0);
        JournalRetention.Removed removed = step.get();
        for (long before = 0; removed.positionFirst() > before; ) {
            before = removed.positionFirst();
            removed = removed.and(step.get());
        }
        return removed;
    }

    private Supplier<JournalRetention.Removed> stepOf(final JournalRetention retention, final long stepLength) {
        if (limit.last != null) {
            final long lastBytes = read("--last", limit.last, Readers.size(0, 1L << 50));
            return () -> retention.keepLast(lastBytes, stepLength);
        }
        if (limit.olderThan != null) {
            final long ageMs =
                    read("--older-than", limit.olderThan, Readers.retentionMs(0, Settings.JOURNAL_AGE_MAX_MS));
            final long sinceNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - ageMs);
            return () -> retention.keepSince(sinceNs, stepLength);
        }
        return () -> retention.keepFrom(limit.before, stepLength);
    }

    private static long read(final String option, final String text, final SettingReader<Long> reader) {
        try {
            return reader.read(text);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, option + ": " + text + ": " + invalid.getMessage());
        }
    }
}
