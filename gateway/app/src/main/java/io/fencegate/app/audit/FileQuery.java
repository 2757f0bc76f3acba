package io.fencegate.app.audit;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.journal.LastRecord;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.RemovedRecords;
import io.fencegate.journal.Replay;
import io.fencegate.journal.TimeSearch.Positions;
import io.fencegate.journal.recovery.Cut;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecordView.Kind;
import io.fencegate.journal.sender.Identity;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One query of a journal's files. It prints the selected records, and a {@link Gap} for each part of the range that it
 * cannot see.
 *
 * <p>Not thread-safe.
 */
final class FileQuery {
    private static final int POLL_LIMIT = 1024;
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final String NOT_JOURNALED = "not included: failed logins, forbidden acquires and reads, and"
            + " operators' changes are only in each server's log, in the lines with 'audit:'";

    private final Path journal;
    private final Selection selection;
    private final RowPrinter rows;
    private final ScanProgress progress;
    private final boolean isCopy;
    private final boolean isFollowing;
    private final Gaps gaps;
    private boolean hasFollowed;

    FileQuery(
            final Path journal,
            final Selection selection,
            final RowPrinter rows,
            final ScanProgress progress,
            final boolean isCopy,
            final boolean isFollowing) {
        this.journal = journal;
        this.selection = selection;
        this.rows = rows;
        this.progress = progress;
        this.isCopy = isCopy;
        this.isFollowing = isFollowing;
        gaps = new Gaps(rows);
    }

    /** Prints the answer. The intact records come before any damage is thrown. */
    ExitCode run(final boolean isDamagedBackup) {
        try {
            if (isDamagedBackup) {
                gaps.report(new Gap(Gap.Reason.DAMAGED, 1, 0, Gap.NO_TIME, "the backup differs from its manifest"));
            }
            // Before the scan, so that records which arrive after it cannot close the range.
            final Optional<Gap> afterEnd = isFollowing || isDamagedBackup ? Optional.empty() : findGapAfterEnd();
            // In this order, what retention removes during the search counts as removed.
            final List<Positions> found = selection
                    .times()
                    .positions(journal, position -> progress.show("searching the times: position=" + position));
            final long first = Math.max(selection.from(), printRemoved() + 1);
            found.forEach(positions ->
                    printRetained(Math.max(first, positions.first()), Math.min(selection.to(), positions.last())));
            gaps.reportUnknownSenders();
            afterEnd.ifPresent(gaps::report);
        } finally {
            progress.erase();
            rows.flush();
        }
        if (selection.times().isGiven() && rows.isEmpty() && !isFollowing) {
            rows.printNotice("no matching record is in the time range:"
                    + selection.times().describe());
        }
        if (selection.isIncidents() && !hasFollowed) {
            rows.printNotice(NOT_JOURNALED);
        }
        return gaps.exitCode();
    }

    /** Prints what is left of the range's removed records, and returns the last removed position. */
    private long printRemoved() {
        try (RemovedRecords removed = RemovedRecords.open(journal)) {
            final long last = removed.positionLast();
            final long timeLastNs = removed.timeLastNs();
            if (selection.from() <= last && selection.times().overlaps(removed.timeFirstNs(), timeLastNs)) {
                reportTrimmed(selection.from(), last + 1, timeLastNs);
                if (!selection.isIncidents()) {
                    progress.show("reading the records that retention has kept");
                    removed.forEachKept(selection::includes, this::onKept);
                }
            }
            return last;
        }
    }

    private void onKept(final RecordView write, final String resource, final long offset, final Identity sender) {
        if (selection.includes(write.position(), write.timestampNs())) {
            rows.add(write, resource, offset, known(write, sender), Identity.NONE);
        }
    }

    private void printRetained(final long from, final long last) {
        long first = from;
        while (first <= last) {
            try (JournalReader reader = replay(first, last).open()) {
                if (first < reader.positionFirst()) {
                    reportTrimmed(first, reader.positionFirst(), Gap.NO_TIME);
                }
                read(reader, first, last);
                return;
            } catch (final JournalTrimmedException overtaken) {
                if (overtaken.positionFirst() > first) {
                    reportTrimmed(Math.max(first, overtaken.position()), overtaken.positionFirst(), Gap.NO_TIME);
                    first = overtaken.positionFirst();
                }
            }
        }
    }

    private Replay replay(final long first, final long last) {
        final Replay replay = Replay.of(journal).positions(first, last).senders();
        if (selection.resource() != null) {
            replay.resource(selection.resource());
        }
        if (selection.isIncidents()) {
            replay.kinds(Kind.REQUEST_REFUSED, Kind.GENERATION_STARTED);
        }
        return isCopy ? replay.copy() : replay;
    }

    private void read(final JournalReader reader, final long first, final long last) {
        final RecordHandler handler = record -> onRecord(record, reader);
        while (reader.poll(handler, POLL_LIMIT) > 0) {
            progress.onRead(first, reader.position(), Math.min(last, reader.syncedPosition()));
        }
        progress.erase();
        if (isFollowing && last == selection.to()) {
            follow(reader, handler);
        } else if (!reader.isDone()) {
            printTornTail(reader.cut());
        }
    }

    private void onRecord(final RecordView record, final JournalReader reader) {
        if (record.isPlaceholder() || !selection.includes(record.position(), record.timestampNs())) {
            return;
        }
        final String resource = reader.resource(record);
        if (selection.includes(resource)) {
            final Identity holder = Identity.orNone(reader.holder(record, record.fenceToken()));
            rows.add(record, resource, reader.offset(record), known(record, reader.sender(record)), holder);
        }
    }

    private Identity known(final RecordView record, final Identity sender) {
        if (sender == null) {
            gaps.onUnknownSender(record.position());
        }
        return Identity.orNone(sender);
    }

    private void follow(final JournalReader reader, final RecordHandler handler) {
        hasFollowed = true;
        gaps.reportUnknownSenders();
        if (selection.isIncidents()) {
            rows.printNotice(NOT_JOURNALED);
        }
        rows.flush();
        try (ShutdownSignal shutdown = ShutdownSignal.install()) {
            while (!shutdown.isRequested() && !reader.isDone()) {
                if (reader.poll(handler, POLL_LIMIT) > 0) {
                    gaps.reportUnknownSenders();
                    rows.flush();
                } else {
                    LockSupport.parkNanos(IDLE_NS);
                }
            }
        }
    }

    private void printTornTail(final Cut truncation) {
        if (truncation != null) {
            rows.printNotice((isCopy ? "this copy has a torn tail: " : "ignoring data after the end of the journal: ")
                    + "file=" + truncation.file() + " position=" + truncation.position() + " reason: "
                    + truncation.reason());
        }
    }

    /** A backup, a copy or a member's journal must reach each limit that the query names. */
    private Optional<Gap> findGapAfterEnd() {
        final TimeOptions times = selection.times();
        final boolean hasLastPosition = selection.to() < Long.MAX_VALUE;
        final long position = hasLastPosition ? selection.to() : selection.from();
        final Optional<String> kind =
                position == 1 && !times.isGiven() ? Optional.empty() : JournalEnd.kindOfCopy(journal, isCopy);
        if (kind.isEmpty()) {
            return Optional.empty();
        }
        // The scan reports damage, after the records that precede it.
        final LastRecord last = LastRecord.of(journal, true);
        final boolean hasPosition = last.position() >= position;
        final boolean hasTime = last.timeNs() >= times.latestNamedNs();
        if (hasPosition && (hasTime || hasLastPosition) || hasTime && times.hasEnd()) {
            return Optional.empty();
        }
        final String message = "this " + kind.get() + " ends before the range does, and the cluster may have later"
                + " records: positionLast=" + last.position() + " time=" + Instant.ofEpochSecond(0, last.timeNs());
        return Optional.of(new Gap(Gap.Reason.NOT_REACHED, last.position() + 1, 0, last.timeNs(), message));
    }

    private void reportTrimmed(final long first, final long positionFirst, final long timeNs) {
        gaps.report(new Gap(
                Gap.Reason.TRIMMED,
                first,
                Math.min(selection.to(), positionFirst - 1) - first + 1,
                timeNs,
                "retention removed earlier records: positionFirst=" + positionFirst
                        + (timeNs == Gap.NO_TIME ? "" : " removedUntil=" + Instant.ofEpochSecond(0, timeNs))));
    }
}
