package io.fencegate.app.audit;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalHash;
import io.fencegate.journal.chain.ChainAudit;
import io.fencegate.journal.chain.ChainCheckpoint;
import io.fencegate.journal.chain.ChainReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HexFormat;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The options of {@code fencegate audit} that compute a checkpoint of the hash chain, or verify one. */
final class ProofOptions {
    @Option(
            names = "--against",
            paramLabel = "CHECKPOINT",
            description = "Check that the surviving records up to a checkpoint of the hash chain are unchanged, and"
                    + " name the first range that differs. The server's log, status, backup and --hash print"
                    + " checkpoints. Verifies nothing else.")
    private String against;

    @Option(
            names = "--hash",
            description = "Print a checkpoint of the records from --from to --to, for a later check with --against.")
    private boolean hash;

    /** A result, for people and for programs. */
    private record Result(String text, ObjectNode json) {}

    boolean isGiven() {
        return against != null || hash;
    }

    /** Prints the result, or throws a {@link CommandException} if the journal does not match. */
    void run(
            final Terminal terminal,
            final Path journal,
            final long first,
            final long last,
            final boolean isCopy,
            final boolean isJson) {
        if (against != null && (hash || first > 1 || last < Long.MAX_VALUE)) {
            throw new CommandException(
                    ExitCode.USAGE, "--against checks its checkpoint's whole range; leave out --hash, --from and --to");
        }
        final Result result;
        try (Progress _ = Progress.start(terminal, "hashing the journal: dir=" + journal)) {
            result = against == null
                    ? hash(journal, first, last, isCopy)
                    : ChainCheckpoint.parse(against)
                            .map(checkpoint -> verify(journal, checkpoint, isCopy))
                            .orElseGet(() -> compareWithRangeHash(journal, isCopy));
        }
        terminal.print(isJson ? Json.text(result.json()) : result.text());
    }

    private static Result hash(final Path journal, final long first, final long last, final boolean isCopy) {
        final ChainCheckpoint checkpoint = ChainAudit.hash(journal, first, last, isCopy)
                .orElseThrow(() -> new CommandException(
                        ExitCode.REFUSED, "the range has no record: it is not written yet, or retention removed it"));
        return new Result("hash=" + checkpoint, Json.object().put("hash", checkpoint.toString()));
    }

    private static Result verify(final Path journal, final ChainCheckpoint checkpoint, final boolean isCopy) {
        return switch (ChainAudit.verify(journal, checkpoint, isCopy)) {
            case ChainReport.Same same -> describe(checkpoint, same);
            case ChainReport.Differs differs
            when differs.mayBeOlder() && (isCopy || isBackup(journal)) ->
                throw new CommandException(ExitCode.REFUSED, "NOT_REACHED: " + differs.reason());
            case ChainReport.Differs(long first, long last, String reason, boolean mayBeOlder) ->
                throw new CommandException(
                        ExitCode.VIOLATION,
                        (mayBeOlder ? "history was truncated, or this host is behind" : "history was rewritten")
                                + ": from=" + first + " to=" + last + " reason: " + reason,
                        Json.object().put("same", false).put("from", first).put("to", last));
            case ChainReport.Unverifiable(String reason) ->
                throw new CommandException(ExitCode.REFUSED, "TRIMMED: " + reason);
            case ChainReport.OtherJournal(long journalId) ->
                throw new CommandException(
                        ExitCode.VIOLATION,
                        "the checkpoint belongs to another journal than this one: journalId="
                                + HexFormat.of().toHexDigits(journalId));
        };
    }

    private static boolean isBackup(final Path journal) {
        try {
            return JournalBackup.isBackup(journal);
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** No record stores its name, offset or sender. They follow from earlier records, which may not have been hashed. */
    private static Result describe(final ChainCheckpoint checkpoint, final ChainReport.Same report) {
        final Result same = same(checkpoint.toString());
        final long first = report.positionFirst();
        final long outside = report.keptRecordsOutside();
        final ArrayNode notChecked = same.json()
                .put("positionFirst", first)
                .put("keptRecords", report.keptRecords())
                .put("keptRecordsOutside", outside)
                .putArray("notChecked");
        String text = same.text() + " positionFirst=" + first + " keptRecords=" + report.keptRecords()
                + (outside == 0 ? "" : "; not covered by it: keptRecordsOutside=" + outside);
        if (first > 1) {
            notChecked.add("names").add("offsets").add("senders").add("missingKeptRecords");
            text += "\nnot checked: the names, offsets and senders that come from before position " + first
                    + ", and whether a kept record is missing; for those, verify a backup that has the earlier records";
        }
        return new Result(text, same.json());
    }

    private static Result same(final String expected) {
        return new Result(
                "same: the records match the hash: hash=" + expected,
                Json.object().put("same", true).put("hash", expected));
    }

    /** Releases before the chain printed such hashes, and they cannot be taken again. */
    private Result compareWithRangeHash(final Path journal, final boolean isCopy) {
        final JournalHash expected;
        try {
            expected = JournalHash.parse(against);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "--against: a checkpoint must be JOURNAL:FIRST-LAST:HASH, with FIRST from 1 to LAST and 64"
                            + " hexadecimal digits in HASH: checkpoint=" + against);
        }
        final JournalHash actual = JournalHash.of(journal, expected.positionFirst(), expected.positionLast(), isCopy);
        if (actual.equals(expected)) {
            return same(expected.toString());
        }
        if (actual.positionFirst() > expected.positionFirst()) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "TRIMMED: retention removed records that the hash covers: positionFirst=" + actual.positionFirst());
        }
        throw new CommandException(
                ExitCode.VIOLATION,
                actual.positionLast() < expected.positionLast()
                        ? "history was rewritten: the journal ends before the last hashed position: positionLast="
                                + actual.positionLast()
                        : "history was rewritten: the records do not match the hash: hash=" + actual);
    }
}
