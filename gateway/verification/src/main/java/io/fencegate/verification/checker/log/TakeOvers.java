package io.fencegate.verification.checker.log;

import io.fencegate.core.grant.Token;
import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.checker.log.AppendedRecords.Entry;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.Words;
import java.util.HashMap;
import java.util.Map;

/**
 * S8: once a new holder has caught up, the resource has no record of a lower token after the holder's last one, and never
 * gets one. The holder has read from offset 0 or from a whole snapshot, and S7 vouches for the records in between.
 *
 * <p>One thread.
 */
public final class TakeOvers implements Checker {
    private final Map<Reader, Event> lastDelivered = new HashMap<>();
    private final Map<Reader, Start> starts = new HashMap<>();
    private final Map<String, Event> newestTakeOver = new HashMap<>();
    private final AppendedRecords records;
    private final Findings findings;

    /** How a reader has started. */
    private enum Start {
        SNAPSHOT_DUE,
        LOADING,
        COMPLETE,
        INCOMPLETE
    }

    /** Starts without holders. @param records of the same history @param findings that are added to */
    public TakeOvers(final AppendedRecords records, final Findings findings) {
        this.records = records;
        this.findings = findings;
    }

    @Override
    public void onObserved(final Event event, final long index) {
        if (!records.isKnown()) {
            return;
        }
        switch (event.kind()) {
            case READER_STARTED -> {
                lastDelivered.remove(new Reader(event));
                starts.put(new Reader(event), event.offset() == 0 ? Start.COMPLETE : Start.SNAPSHOT_DUE);
            }
            case DELIVERED -> {
                lastDelivered.put(new Reader(event), event);
                starts.computeIfPresent(new Reader(event), (reader, start) -> after(start, event));
            }
            case TAKEN_OVER -> onTakenOver(event);
            case APPENDED -> onAppended(event);
            default -> {
                // Not about a take-over.
            }
        }
    }

    private Start after(final Start start, final Event delivered) {
        final Event call = records.callOf(delivered);
        final String word = call == null ? "" : call.word();
        return switch (start) {
            case SNAPSHOT_DUE -> word.equals(Words.FIRST_CHUNK) ? Start.LOADING : Start.INCOMPLETE;
            case LOADING ->
                word.equals(Words.CHUNK) ? start : word.equals(Words.LAST_CHUNK) ? Start.COMPLETE : Start.INCOMPLETE;
            default -> start;
        };
    }

    private void onTakenOver(final Event takeOver) {
        findings.check(
                Property.S8,
                starts.get(new Reader(takeOver)) == Start.COMPLETE,
                () -> "a new holder has read neither from offset 0 nor from a whole snapshot: " + describe(takeOver),
                takeOver);
        newestTakeOver.merge(takeOver.resource(), takeOver, (old, next) -> next.token() > old.token() ? next : old);
        Entry needed = records.last(takeOver.resource());
        while (needed != null && !needed.appended.isDeletion() && needed.appended.token() >= takeOver.token()) {
            needed = needed.previous;
        }
        if (needed == null || needed.appended.isDeletion()) {
            return;
        }
        final Event delivered = lastDelivered.get(new Reader(takeOver));
        Entry applied = delivered == null ? null : records.at(delivered);
        while (applied != null && applied != needed) {
            applied = applied.previous;
        }
        findings.check(
                Property.S8,
                applied == needed,
                () -> "a new holder's state lacks a record of a lower token: " + describe(takeOver),
                needed.appended,
                delivered,
                takeOver);
    }

    private void onAppended(final Event appended) {
        final Event takeOver = newestTakeOver.get(appended.resource());
        if (takeOver != null) {
            findings.check(
                    Property.S8,
                    appended.token() >= takeOver.token(),
                    () -> "a record of a lower token was appended after a take-over: " + describe(takeOver),
                    takeOver,
                    appended);
        }
    }

    private static String describe(final Event takeOver) {
        return "resource=" + takeOver.resource() + " token=" + Token.describe(takeOver.token());
    }
}
