package io.fencegate.app.audit;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.journal.BackupChoice;
import io.fencegate.app.journal.JournalDirectoryCommand;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate audit}: prints, verifies or hashes a journal, whose gateway may be running. */
@Command(
        name = "audit",
        description = {
            "Print, verify or hash the records of a journal.",
            "Opens the journal read-only, so the gateway may be running. Each part of the range that it cannot see,"
                    + " such as one that retention has removed, is printed as a row of the kind gap.",
            "With --url, follows the writes under a prefix over the network instead."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate audit ~/.local/state/fencegate --verify",
            "  intact: checksums, positions, token order and sequences verified:"
                    + " records=4 generations=1 resources=1 fencesRaised=1 ...",
            "  $ fencegate audit ~/.local/state/fencegate --against 5f0c3a9e1b7d2c48:1-4:9b1c...",
            "  same: the records match the hash: ...",
            "  $ fencegate audit --url fencegate+tls://a,b,c --prefix orders/ --payloads --out orders.jsonl",
            "",
            "Exit codes: 0 success; 1 the answer has a gap, or the files lack what a checkpoint needs;"
                    + " with --url, also a refusal; 2 invalid usage, or no journal; 3 with --url, no response;"
                    + " 4 the journal is damaged, violates a fencing rule or does not match the checkpoint."
        })
public final class AuditCommand extends JournalDirectoryCommand {
    @Option(
            names = "--verify",
            description = "Verify checksums and positions, that each resource's tokens never decrease (S3),"
                    + " that sequences have no gaps or repeats (S4), that offsets and kept records are intact"
                    + " (S7, S8), and that atomic batches are whole (S9). Reports the first violation.")
    private boolean verify;

    @Option(names = "--resource", paramLabel = "NAME", description = "Print only records of this resource.")
    private String resource;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Print only records of the resources whose names start with PREFIX.")
    private String prefix = "";

    @Option(
            names = "--payloads",
            description =
                    "Print JSON lines with each write's payload: as text if it is UTF-8, and otherwise as Base64.")
    private boolean payloads;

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

    @Option(
            names = "--incidents",
            description =
                    "Print only refused opens, writes and trims, and gateway starts. Other refusals are only in the"
                            + " servers' logs.")
    private boolean incidents;

    @Option(names = "--follow", description = "Keep printing new records until Ctrl-C or --to.")
    private boolean follow;

    @Mixin
    private ProofOptions proof;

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

    @Mixin
    private RemoteAudit remote;

    public AuditCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        final boolean needsJson = payloads || remote.hasFile();
        if (needsJson && format == RowFormat.CSV) {
            throw new CommandException(ExitCode.USAGE, "--payloads and --out print JSON lines; leave out --format csv");
        }
        format = json() || needsJson ? RowFormat.JSON : format;
        if (!remote.isGiven()) {
            return super.call();
        }
        final ScanProgress progress = new ScanProgress(terminal());
        final Function<Terminal, RowPrinter> printers = out -> new RowPrinter(out, format, wide, payloads, progress);
        return remote.run(terminal(), prefix, follow, printers, progress).code();
    }

    @Override
    protected int execute(final Path directory) {
        if (proof.isGiven() && (verify || hasFilter() || follow)) {
            // A hash covers a fixed, unfiltered range of records, and proves nothing about later ones.
            throw new CommandException(
                    ExitCode.USAGE,
                    "--hash and --against cannot be combined with --verify, --resource, --prefix, --incidents,"
                            + " --payloads or --follow; run separate commands");
        }
        times.parse();
        if (times.isGiven() && proof.isGiven() || times.hasEnd() && follow) {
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
        final boolean hasRange = from > 1 || to != null || times.isGiven();
        final BackupChoice choice = BackupChoice.of(directory, terminal(), hasRange && !proof.isGiven());
        final Path journal = choice.journal();
        final boolean isDamagedBackup = !verify && choice.warnIfDamaged(terminal());
        if (proof.isGiven()) {
            proof.run(terminal(), journal, from, last(), copy, format == RowFormat.JSON);
            return ExitCode.DONE.code();
        }
        final boolean hasRows = !verify || hasFilter() || hasRange;
        final ExitCode answer = hasRows ? printRows(journal, isDamagedBackup) : ExitCode.DONE;
        final ExitCode verified = verify ? printReport(journal) : ExitCode.DONE;
        return (verified == ExitCode.DONE ? answer : verified).code();
    }

    private long last() {
        return to == null ? Long.MAX_VALUE : to;
    }

    private boolean hasFilter() {
        return resource != null || !prefix.isEmpty() || incidents || payloads;
    }

    private ExitCode printRows(final Path journal, final boolean isDamagedBackup) {
        final Selection selection = new Selection(Math.max(1, from), last(), times, resource, prefix, incidents);
        final ScanProgress progress = new ScanProgress(terminal());
        final RowPrinter rows = new RowPrinter(terminal(), format, wide, payloads, progress);
        return new FileQuery(journal, selection, rows, progress, copy, follow).run(isDamagedBackup);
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
        final JournalReport report;
        try (Progress _ = Progress.start(terminal(), "verifying the journal: dir=" + journal)) {
            report = copy && !isBackup ? JournalVerifier.verifyCopy(journal) : JournalVerifier.verify(journal);
        }
        if (format == RowFormat.JSON) {
            terminal().print(Json.text(AuditReport.json(report)));
        } else {
            terminal().print(AuditReport.text(report));
        }
        return report.isIntact() ? ExitCode.DONE : ExitCode.VIOLATION;
    }
}
