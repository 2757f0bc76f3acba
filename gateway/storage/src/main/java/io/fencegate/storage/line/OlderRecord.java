package io.fencegate.storage.line;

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
 * A place for one record of an older segment: the line says which one, the replay agent fills it in.
 *
 * <pre>
 *   GONE, FOUND, DAMAGED, UNREADABLE --want--> WANTED --fetch--> GONE, FOUND, DAMAGED, UNREADABLE
 *                                      line           replays
 * </pre>
 */
final class OlderRecord {
    private static final int GONE = 0;
    private static final int FOUND = 1;
    private static final int WANTED = 2;
    private static final int DAMAGED = 3;
    private static final int UNREADABLE = 4;

    private final AtomicInteger state = new AtomicInteger(GONE);
    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[WireLimits.PAYLOAD_LENGTH_MAX]);
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private final RecordRef record = new RecordRef();
    private Session asker;

    /** The line's thread: this record is wanted by a session. */
    void want(final RecordRef wanted, final Session session) {
        record.set(wanted.generation(), wanted.position(), wanted.locator());
        asker = session;
        state.setRelease(WANTED);
    }

    /** The line's thread: whether this place is, or was last, for this record. */
    boolean isFor(final RecordRef wanted) {
        return record.position() == wanted.position()
                && record.generation() == wanted.generation()
                && record.locator() == wanted.locator();
    }

    /** Any thread: whether the record was looked for. */
    boolean isFetched() {
        return state.getAcquire() != WANTED;
    }

    /**
     * The line's thread: a session has seen it. Once who asked has, this place may serve another record; only what was found
     * is worth keeping until then.
     */
    void seen(final Session session) {
        if (asker == session || isFree()) {
            asker = null;
            if (!isFound()) {
                record.set(0, 0, 0);
            }
        }
    }

    /** The line's thread: a session takes no answers now, and keeps no place from others. */
    void leave(final Session session) {
        asker = asker == session ? null : asker;
    }

    /** The line's thread: whether nobody waits for this record, or nobody who is there any more. */
    boolean isFree() {
        return isFetched() && (asker == null || asker.state() == SessionState.ENDED);
    }

    /** The line's thread, once it is fetched: false if there is a {@link #refusal} instead. */
    boolean isFound() {
        return state.getPlain() == FOUND;
    }

    /** The line's thread, once it is fetched and not found: why it cannot be told. */
    Verdict refusal() {
        switch (state.getPlain()) {
            case DAMAGED:
                return Verdict.CORRUPT_PAYLOAD;
            case UNREADABLE:
                return Verdict.OVERLOADED;
            default:
                return Verdict.TRIMMED;
        }
    }

    /** The line's thread, once it is found. */
    DirectBuffer payload() {
        return payload;
    }

    /** The replay agent's thread: looks for the record if it is wanted. */
    int fetch(final StoredRecords stored, final RecordView view, final Consumer<RuntimeException> onFailure) {
        if (state.getAcquire() != WANTED) {
            return 0;
        }
        try {
            state.setRelease(isRead(stored, view) ? FOUND : GONE);
        } catch (final JournalCorruptException damaged) {
            // One client's question must not end the service of all others.
            onFailure.accept(damaged);
            state.setRelease(DAMAGED);
        } catch (final UncheckedIOException unreadable) {
            onFailure.accept(unreadable);
            state.setRelease(UNREADABLE);
        }
        return 1;
    }

    private boolean isRead(final StoredRecords stored, final RecordView view) {
        if (!stored.read(record.generation(), record.position(), record.locator(), view)) {
            return false;
        }
        final DirectBuffer found = view.bytes();
        bytes.putBytes(0, found, 0, found.capacity());
        payload.wrap(bytes, 0, found.capacity());
        return true;
    }
}
