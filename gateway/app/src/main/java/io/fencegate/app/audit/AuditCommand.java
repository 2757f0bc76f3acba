package io.fencegate.app.audit;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.journal.BackupChoice;
import io.fencegate.app.journal.JournalDirectoryCommand;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalHash;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.Replay;
import io.fencegate.journal.TimeSearch.Positions;
import io.fencegate.journal.recovery.Cut;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate audit}: prints, verifies or hashes a journal, whose gateway may be running. */
@Command(
        name = "audit",
        description = {
            "Print, verify or hash the records of a journal.",
            "Opens the journal read-only, so the gateway may be running."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate audit ~/.local/state/fencegate --verify",
            "  intact: checksums, positions, token order and sequences verified:"
                    + " records=4 generations=1 resources=1 fencesRaised=1 ...",
            "  $ fencegate audit ~/.local/state/fencegate --hash",
            "  hash=1-4:5f2c...",
            "",
            "Exit codes: 0 success; 1 retention removed the hashed records;"
                    + " 2 invalid usage, or no journal; 4 the journal is damaged, violates a fencing rule or does"
                    + " not match the hash."
        })
public final class AuditCommand extends JournalDirectoryCommand {
    private static final int POLL_LIMIT = 1024;
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    @Option(
            names = "--verify",
            description = "Verify checksums and positions, that each resource's tokens never decrease (S3),"
                    + " that sequences have no gaps or repeats (S4), that offsets and kept records are intact"
                    + " (S7, S8), and that atomic batches are whole (S9). Reports the first violation.")
    private boolean verify;

    @Option(names = "--resource", paramLabel = "NAME", description = "Print only records of this resource.")
    private String resource;

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            defaultValue = "1",
            description = "First position to include. Default: 1.")
    private long from;

    @Option(
            names = "--to",
            paramLabel = "POSITION",
            description = "Last position to include. Default: the end of the journal.")
    private Long to;

    @Mixin
    private TimeOptions times;

    @Option(names = "--incidents", description = "Print only refused requests and gateway starts.")
    private boolean incidents;

    @Option(names = "--follow", description = "Keep printing new records until Ctrl-C or --to.")
    private boolean follow;

    @Option(
            names = "--against",
            paramLabel = "HASH",
            description = "Check that the records covered by HASH, printed earlier by --hash, are unchanged."
                    + " Verifies nothing else.")
    private String against;

    @Option(
            names = "--hash",
            description = "Print a hash of all records from --from to --to, for a later check with --against.")
    private boolean hash;

    @Option(
            names = "--copy",
            description = "Treat DIR as a copy taken while the gateway was writing:"
                    + " a torn tail is reported but does not count as damage.")
    private boolean copy;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "Output format: table (default), json or csv. --json is the same as --format json.")
    private RowFormat format;

    @Option(
            names = "--wide",
            description = "Print every column in full on a terminal too. By default the table is fitted to its width.")
    private boolean wide;

    public AuditCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Path directory) {
        format = json() ? RowFormat.JSON : format;
        if ((against != null || hash) && (verify || resource != null || incidents || follow)) {
            // A hash covers a fixed, unfiltered range of records, and proves nothing about later ones.
            throw new CommandException(
                    ExitCode.USAGE,
                    "--hash and --against cannot be combined with --verify, --resource, --incidents or"
                            + " --follow; run separate commands");
        }
        times.parse();
        if (times.isGiven() && (against != null || hash) || times.hasEnd() && follow) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "a hash cannot be limited by time, and --follow not by --until; use --from and --to");
        }
        if (verify && follow) {
            throw new CommandException(
                    ExitCode.USAGE, "--verify cannot be combined with --follow; run separate commands");
        }
        if (Math.max(1, from) > last()) {
            throw new CommandException(ExitCode.USAGE, "the range is empty: --from " + from + " --to " + to);
        }
        final BackupChoice choice = BackupChoice.of(directory, terminal());
        final Path journal = choice.journal();
        if (!verify) {
            choice.warnIfDamaged(terminal());
        }
        if (against != null) {
            return compare(journal).code();
        }
        if (hash) {
            printHash(hashOf(journal, from, last()));
            return ExitCode.DONE.code();
        }
        if (!verify || resource != null || from > 1 || to != null || incidents || times.isGiven()) {
            printRows(journal);
        }
        return (verify ? printReport(journal) : ExitCode.DONE).code();
    }

    private long last() {
        return to == null ? Long.MAX_VALUE : to;
    }

    private void printRows(final Path journal) {
        final RowPrinter rows = new RowPrinter(terminal(), format, wide);
        final Optional<Positions> positions = times.positions(journal)
                .filter(found -> found.first() <= last() && found.last() >= from)
                .map(found -> new Positions(Math.max(from, found.first()), Math.min(last(), found.last())));
        positions.ifPresent(found -> printRows(journal, found.first(), found.last(), rows));
        if (times.isGiven() && rows.isEmpty() && !follow) {
            rows.flush();
            terminal().printNotice("no matching record is in the time range:" + times.describe());
        }
    }

    private void printRows(final Path journal, final long first, final long last, final RowPrinter rows) {
        // The replay is not filtered by time, because the fences raised before --since must be seen too.
        final Replay replay = Replay.of(journal).positions(first, last);
        rows.earlier(new EarlierFences(journal, first, copy));
        if (resource != null) {
            replay.resource(resource);
        }
        if (incidents) {
            replay.kinds(Kind.REQUEST_REFUSED, Kind.GENERATION_STARTED, Kind.FENCE_RAISED);
        }
        if (copy) {
            replay.copy();
        }
        try (JournalReader reader = replay.open()) {
            if (first < reader.positionFirst()) {
                terminal().printNotice("retention removed earlier records: positionFirst=" + reader.positionFirst());
            }
            final RecordHandler handler = record -> {
                if (record.isPlaceholder()) {
                    return;
                }
                if (times.contains(record.timestampNs()) && !(incidents && record.kind() == Kind.FENCE_RAISED)) {
                    rows.add(record, reader.resource(record), reader.offset(record));
                } else {
                    rows.skip(record);
                }
            };
            readAll(reader, handler, rows);
            if (follow) {
                follow(reader, handler, rows);
            } else if (!reader.isDone()) {
                printTornTail(reader.cut());
            }
        } catch (final JournalTrimmedException trimmed) {
            terminal().printNotice(trimmed.getMessage());
            if (trimmed.positionFirst() <= last) {
                printRows(journal, trimmed.positionFirst(), last, rows);
            }
        }
    }

    /** Prints the intact records before any damage is reported. */
    private static void readAll(final JournalReader reader, final RecordHandler handler, final RowPrinter rows) {
        try {
            int polled;
            do {
                polled = reader.poll(handler, POLL_LIMIT);
            } while (polled > 0);
        } finally {
            rows.flush();
        }
    }

    private void follow(final JournalReader reader, final RecordHandler handler, final RowPrinter rows) {
        try (ShutdownSignal shutdown = ShutdownSignal.install()) {
            while (!shutdown.isRequested() && !reader.isDone()) {
                if (reader.poll(handler, POLL_LIMIT) > 0) {
                    rows.flush();
                } else {
                    LockSupport.parkNanos(IDLE_NS);
                }
            }
        }
    }

    private void printTornTail(final Cut truncation) {
        if (truncation != null) {
            terminal()
                    .printNotice((copy ? "this copy has a torn tail: " : "ignoring data after the end of the journal: ")
                            + "file=" + truncation.file() + " position=" + truncation.position() + " reason: "
                            + truncation.reason());
        }
    }

    private JournalHash hashOf(final Path journal, final long first, final long last) {
        return withProgress("reading the journal: dir=" + journal, () -> JournalHash.of(journal, first, last, copy));
    }

    private <T> T withProgress(final String message, final Supplier<T> work) {
        final Progress progress = Progress.start(terminal(), message);
        try {
            return work.get();
        } finally {
            progress.close();
        }
    }

    private void printHash(final JournalHash result) {
        terminal()
                .print(
                        format == RowFormat.JSON
                                ? Json.text(Json.object().put("hash", result.toString()))
                                : "hash=" + result);
    }

    private ExitCode compare(final Path journal) {
        final JournalHash expected;
        try {
            expected = JournalHash.parse(against);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, "--against: " + invalid.getMessage());
        }
        final JournalHash actual = hashOf(journal, expected.positionFirst(), expected.positionLast());
        if (actual.equals(expected)) {
            terminal()
                    .print(
                            format == RowFormat.JSON
                                    ? Json.text(Json.object().put("same", true).put("hash", actual.toString()))
                                    : "same: the records match the hash: hash=" + actual);
            return ExitCode.DONE;
        }
        if (actual.positionFirst() > expected.positionFirst()) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "TRIMMED: retention removed records that the hash covers: positionFirst=" + actual.positionFirst());
        }
        throw new CommandException(
                ExitCode.VIOLATION,
                actual.positionLast() < expected.positionLast()
                        ? "history was rewritten: the journal ends before the last hashed position:" + " positionLast="
                                + actual.positionLast()
                        : "history was rewritten: the records do not match the hash: hash=" + actual);
    }

    private ExitCode printReport(final Path journal) {
        final boolean isBackup;
        try {
            JournalBackup.checkManifest(journal);
            isBackup = JournalBackup.isBackup(journal);
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        } catch (final JournalCorruptException broken) {
            throw new CommandException(ExitCode.VIOLATION, broken.reason() + ": file=" + broken.file());
        }
        final JournalReport report = withProgress(
                "verifying the journal: dir=" + journal,
                () -> copy && !isBackup ? JournalVerifier.verifyCopy(journal) : JournalVerifier.verify(journal));
        if (format == RowFormat.JSON) {
            terminal().print(Json.text(AuditReport.json(report)));
        } else {
            terminal().print(AuditReport.text(report));
        }
        return report.isIntact() ? ExitCode.DONE : ExitCode.VIOLATION;
    }
}
