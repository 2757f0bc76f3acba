package io.fencegate.verification.checker.log;

import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.checker.fact.Call;
import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.checker.log.AppendedRecords.Entry;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * S7: a reader gets the record at its offset, and then each record's successor in the same history, unless an error that
 * has a cause ends it. Receipts and conditions mean the same offsets. Only trims may remove records, not retention.
 * A reader may pass trimmed chunks of snapshots.
 *
 * <p>One thread.
 */
public final class CompleteReads implements Checker {
    private static final Set<String> CHUNK_WORDS = Set.of(Words.FIRST_CHUNK, Words.CHUNK, Words.LAST_CHUNK);

    /** Each reader's start or latest delivery. */
    private final Map<Reader, Event> cursors = new HashMap<>();

    private final Map<String, Long> trimmedHighest = new HashMap<>();
    private final Map<String, Long> deletedAt = new HashMap<>();
    private final AppendedRecords records;
    private final Findings findings;
    private long generation;

    /** Starts without readers. @param records of the same history @param findings that are added to */
    public CompleteReads(final AppendedRecords records, final Findings findings) {
        this.records = records;
        this.findings = findings;
    }

    @Override
    public void onObserved(final Event event, final long index) {
        if (!records.isKnown()) {
            return;
        }
        switch (event.kind()) {
            case RECOVERED -> generation = event.generation();
            case TRIMMED -> trimmedHighest.merge(event.resource(), event.offset(), Math::max);
            case APPENDED -> onAppended(event);
            case READER_STARTED -> cursors.put(new Reader(event), event);
            case DELIVERED -> onDelivered(cursors.put(new Reader(event), event), event);
            case READER_REFUSED -> onRefused(cursors.get(new Reader(event)), event);
            default -> {
                // Not about offsets.
            }
        }
    }

    @Override
    public void onEnded(final Call call, final Event end, final long index) {
        final boolean isAccepted = end.says(Verdict.ACCEPTED) || end.says(Verdict.DUPLICATE);
        if (records.isKnown() && isAccepted && end.offset() != Event.NO_OFFSET) {
            final Entry entry = end.position() == 0 ? records.of(call.called()) : records.at(end);
            // A receipt without a record violates S5.
            if (entry != null) {
                checkOffset("a receipt names another offset than its record has", end, entry);
            }
        }
    }

    private void onAppended(final Event appended) {
        final Event call = records.callOf(appended);
        if (appended.isDeletion()) {
            deletedAt.put(appended.resource(), appended.position());
        } else if (call != null && call.offset() != Event.NO_OFFSET) {
            checkOffset("a conditional write was appended at another offset", call, records.at(appended));
        }
    }

    private void onDelivered(final Event cursor, final Event delivered) {
        final Entry entry = records.at(delivered);
        if (entry == null || !isSameWrite(entry.appended, delivered)) {
            check(false, "a reader got a record that the resource never had", delivered, null);
            return;
        }
        checkOffset("a reader got a record under another offset than it has", delivered, entry);
        final boolean hasRecord = cursor.kind() == EventKind.DELIVERED;
        final long offsetDue = hasRecord ? cursor.offset() + 1 : cursor.offset();
        Entry first = entry;
        while (first.offset > offsetDue && isTrimmedChunk(first.previous)) {
            first = first.previous;
        }
        if (hasRecord) {
            check(
                    first.previous != null && first.previous == records.at(cursor),
                    "a reader got a record that does not follow its previous one",
                    delivered,
                    cursor);
        } else {
            check(
                    cursor.offset() == Event.NO_OFFSET || cursor.offset() == first.offset,
                    "a reader's first record is not the requested one",
                    delivered,
                    cursor);
        }
    }

    private boolean isTrimmedChunk(final Entry entry) {
        final Event call = entry == null ? null : records.callOf(entry.appended);
        return call != null
                && CHUNK_WORDS.contains(call.word())
                && entry.offset < trimmedHighest.getOrDefault(call.resource(), 0L);
    }

    private void onRefused(final Event cursor, final Event refused) {
        final boolean hasRecord = cursor.kind() == EventKind.DELIVERED;
        if (refused.says(Verdict.TRIMMED)) {
            final long next = hasRecord ? cursor.offset() + 1 : cursor.offset();
            check(
                    next < refused.offset() && refused.offset() <= trimmedHighest.getOrDefault(refused.resource(), 0L),
                    "a reader was refused records that no trim has removed",
                    refused,
                    cursor);
        } else if (refused.says(Verdict.HISTORY_CHANGED)) {
            // A reader may hold back a part of a batch, so its cursor can be ahead of its deliveries.
            final boolean mayBeLost = generation > (hasRecord ? cursor.generation() : 1);
            check(
                    mayBeLost || deletedAt.getOrDefault(refused.resource(), 0L) > cursor.position(),
                    "a reader's history changed without a deletion or a new generation",
                    refused,
                    cursor);
        }
    }

    private static boolean isSameWrite(final Event appended, final Event delivered) {
        return appended.resource().equals(delivered.resource())
                && appended.token() == delivered.token()
                && appended.sequence() == delivered.sequence()
                && (delivered.crc() == 0 || appended.crc() == delivered.crc());
    }

    private void checkOffset(final String fault, final Event event, final Entry entry) {
        findings.check(
                Property.S7,
                event.offset() == entry.offset,
                () -> fault + ": resource=" + entry.appended.resource() + " offset=" + event.offset()
                        + " offsetOfRecord=" + entry.offset,
                entry.appended,
                event);
    }

    private void check(final boolean holds, final String fault, final Event event, final Event earlier) {
        findings.check(
                Property.S7,
                holds,
                () -> fault + ": resource=" + event.resource() + " offset=" + event.offset(),
                earlier,
                event);
    }
}
