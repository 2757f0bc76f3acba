package io.fencegate.verification.checker.log;

import io.fencegate.verification.checker.fact.Call;
import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.HistoryScope;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import java.util.HashMap;
import java.util.Map;

/**
 * Numbers each resource's records by counting them, for the checkers of S7 to S9. Every record links to its predecessor,
 * so records that a recovery has dropped remain as a branch. It must get each event before those checkers do.
 *
 * <p>One thread.
 */
public final class AppendedRecords implements Checker {
    private final Map<String, Entry> lastByResource = new HashMap<>();
    private final Map<Place, Entry> byPlace = new HashMap<>();
    private final Map<Write, Entry> byWrite = new HashMap<>();
    private final Map<Write, Event> calls = new HashMap<>();
    private final HistoryScope scope;
    private boolean isKnown;

    private record Place(long generation, long position) {}

    private record Write(String resource, long token, long sequence, int crc) {
        Write(final Event event) {
            this(event.resource(), event.token(), event.sequence(), event.crc());
        }
    }

    /** An appended write or deletion. A deletion has the offset -1, so that the count restarts after it. */
    static final class Entry {
        final Event appended;
        final Entry previous;
        long offset;

        private Entry(final Event appended, final Entry previous) {
            this.appended = appended;
            this.previous = previous;
            offset = appended.isDeletion() ? -1 : previous == null ? 0 : previous.offset + 1;
        }
    }

    /** Starts without records. @param scope of the history */
    public AppendedRecords(final HistoryScope scope) {
        this.scope = scope;
        isKnown = scope.has(EventKind.APPENDED) || scope.has(EventKind.RECOVERED);
    }

    @Override
    public void onCalled(final Call call) {
        if (call.called().kind() == EventKind.WRITE_CALLED) {
            calls.put(new Write(call.called()), call.called());
        }
    }

    @Override
    public void onObserved(final Event event, final long index) {
        isKnown &= !scope.isDirectoryLoss(event);
        switch (event.kind()) {
            case APPENDED -> {
                final Entry entry = new Entry(event, last(event.resource()));
                lastByResource.put(event.resource(), entry);
                byPlace.put(new Place(event.generation(), event.position()), entry);
                byWrite.put(new Write(event), entry);
            }
            case RECOVERED -> lastByResource.replaceAll((resource, last) -> lastUpTo(last, event.position()));
            case OFFSETS_ASSIGNED -> renumber(last(event.resource()), event.offset());
            default -> {
                // Changes no log.
            }
        }
    }

    /** Whether the history shows what the gateway holds. It does not after the gateway's directory is replaced. */
    boolean isKnown() {
        return isKnown;
    }

    /** The resource's last record or deletion, or null. */
    Entry last(final String resource) {
        return lastByResource.get(resource);
    }

    /** The record at the event's generation and position, or null. */
    Entry at(final Event event) {
        return byPlace.get(new Place(event.generation(), event.position()));
    }

    /** The newest record with the event's resource, token, sequence and checksum, or null. */
    Entry of(final Event event) {
        return byWrite.get(new Write(event));
    }

    /** The call that wrote a record, or null. */
    Event callOf(final Event record) {
        return calls.get(new Write(record));
    }

    private static Entry lastUpTo(final Entry last, final long position) {
        Entry entry = last;
        while (entry != null && entry.appended.position() > position) {
            entry = entry.previous;
        }
        return entry;
    }

    private static void renumber(final Entry last, final long offsetNext) {
        long offset = offsetNext;
        for (Entry entry = last; entry != null && !entry.appended.isDeletion(); entry = entry.previous) {
            entry.offset = --offset;
        }
    }
}
