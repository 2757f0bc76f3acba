package io.fencegate.storage.eventloop;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.StoredRecords;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionState;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A slot for one record of an older segment. The event loop requests the record, and the replay agent fetches it.
 * Methods are for the event loop unless they say otherwise.
 * <pre>
 *   GONE, FOUND, CHUNK, DAMAGED, UNREADABLE --request--> REQUESTED --fetch--> GONE, FOUND, CHUNK, DAMAGED, UNREADABLE
 * </pre>
 */
final class OlderRecordSlot {
    private static final int GONE = 0;
    private static final int FOUND = 1;
    private static final int REQUESTED = 2;
    private static final int DAMAGED = 3;
    private static final int UNREADABLE = 4;
    private static final int CHUNK = 5;

    private final AtomicInteger state = new AtomicInteger(GONE);
    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[WireLimits.PAYLOAD_LENGTH_MAX]);
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private final RecordRef record = new RecordRef();
    private Session requester;

    /** Requests a record for a session. */
    void request(final RecordRef requested, final Session session) {
        record.set(requested.generation(), requested.position(), requested.locator());
        requester = session;
        state.setRelease(REQUESTED);
    }

    /** Returns whether this slot holds, or is fetching, this record. */
    boolean isFor(final RecordRef requested) {
        return record.position() == requested.position()
                && record.generation() == requested.generation()
                && record.locator() == requested.locator();
    }

    /** Returns whether no fetch is pending. Any thread. */
    boolean isFetched() {
        return state.getAcquire() != REQUESTED;
    }

    /**
     * Notes that a session has used the result. The slot is free once its requester has. A record that was found stays
     * cached until the slot is reused; a failure does not.
     */
    void release(final Session session) {
        if (requester == session || isFree()) {
            requester = null;
            if (!isFound()) {
                record.set(0, 0, 0);
            }
        }
    }

    /** Drops the claim of a session that is back-pressured, so that it does not keep the slot from others. */
    void dropClaim(final Session session) {
        requester = requester == session ? null : requester;
    }

    /** Returns whether no fetch is pending and no live session waits for the result. */
    boolean isFree() {
        return isFetched() && (requester == null || requester.state() == SessionState.ENDED);
    }

    /** After the fetch, returns false if there is a {@link #refusal} instead of a record. */
    boolean isFound() {
        return state.getPlain() == FOUND;
    }

    /** After a failed fetch, returns the verdict for the read. */
    Verdict refusal() {
        switch (state.getPlain()) {
            case DAMAGED:
                return Verdict.CORRUPT_PAYLOAD;
            case UNREADABLE:
                return Verdict.OVERLOADED;
            case CHUNK:
                return Verdict.UNSUPPORTED;
            default:
                return Verdict.TRIMMED;
        }
    }

    /** Returns the payload, once it is found. */
    DirectBuffer payload() {
        return payload;
    }

    /** Reads the record if it is requested. The replay agent's thread. */
    int fetch(final StoredRecords stored, final RecordView view, final Consumer<RuntimeException> onFailure) {
        if (state.getAcquire() != REQUESTED) {
            return 0;
        }
        try {
            state.setRelease(read(stored, view));
        } catch (final JournalCorruptException damaged) {
            // One client's read must not stop the gateway for all others.
            onFailure.accept(damaged);
            state.setRelease(DAMAGED);
        } catch (final UncheckedIOException unreadable) {
            onFailure.accept(unreadable);
            state.setRelease(UNREADABLE);
        }
        return 1;
    }

    /** Returns the slot's next state. */
    private int read(final StoredRecords stored, final RecordView view) {
        if (!stored.read(record.generation(), record.position(), record.locator(), view)) {
            return GONE;
        }
        if (view.flags() != RecordFlags.NONE) {
            return CHUNK;
        }
        final DirectBuffer found = view.bytes();
        bytes.putBytes(0, found, 0, found.capacity());
        payload.wrap(bytes, 0, found.capacity());
        return FOUND;
    }
}
