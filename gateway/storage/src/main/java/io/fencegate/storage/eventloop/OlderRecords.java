package io.fencegate.storage.eventloop;

import io.fencegate.core.fence.RecordRef;
import io.fencegate.journal.StoredRecords;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionState;
import java.util.function.Consumer;

/**
 * Fetches records of older segments for the event loop, which must not open files or wait for a disk. The event loop
 * requests a record, the replay agent reads it, and a later duty cycle finds it here. A record stays cached until its
 * slot is needed.
 *
 * <p>Neither thread waits for the other. After warm-up the event loop's side does not allocate.
 */
public final class OlderRecords {
    /** The most fetches that can be in progress. */
    static final int SLOTS = 8;

    private final OlderRecordSlot[] slots = new OlderRecordSlot[SLOTS];
    private final RecordView view = new RecordView();
    private int slotNext;
    private Session firstWaiter;

    /** Allocates all slots. */
    public OlderRecords() {
        for (int i = 0; i < SLOTS; i++) {
            slots[i] = new OlderRecordSlot();
        }
    }

    /**
     * Looks up a record, and requests it if it is not cached. A session that found no free slot gets the next one,
     * ahead of the sessions that were just served. Event loop only.
     *
     * @return the slot with the result, which is reserved until {@link OlderRecordSlot#release}; null while the fetch is in
     *     progress or waits for a slot
     */
    OlderRecordSlot find(final Session session, final RecordRef record) {
        int free = SLOTS;
        for (int i = 0; i < SLOTS; i++) {
            final int index = (slotNext + i) % SLOTS;
            final OlderRecordSlot slot = slots[index];
            if (slot.isFor(record)) {
                if (!slot.isFetched()) {
                    return null;
                }
                stopWaiting(session);
                return slot;
            }
            if (free == SLOTS && slot.isFree()) {
                free = index;
            }
        }
        final boolean isNext =
                firstWaiter == null || firstWaiter == session || firstWaiter.state() == SessionState.ENDED;
        if (isNext && free < SLOTS) {
            slots[free].request(record, session);
            slotNext = (free + 1) % SLOTS;
            firstWaiter = null;
        } else if (isNext) {
            firstWaiter = session;
        }
        return null;
    }

    /** Drops all claims of a session that is back-pressured, so that others do not wait for it. Event loop only. */
    void dropClaims(final Session session) {
        stopWaiting(session);
        for (final OlderRecordSlot slot : slots) {
            slot.dropClaim(session);
        }
    }

    private void stopWaiting(final Session session) {
        firstWaiter = firstWaiter == session ? null : firstWaiter;
    }

    /** Returns whether any fetch is pending. Any thread. */
    public boolean isAnyWanted() {
        for (final OlderRecordSlot slot : slots) {
            if (!slot.isFetched()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Reads the requested records. The replay agent's thread.
     *
     * @param onFailure receives the error for a damaged or unreadable record, whose read is then refused
     * @return the number of fetches
     */
    public int fetch(final StoredRecords stored, final Consumer<RuntimeException> onFailure) {
        int work = 0;
        for (final OlderRecordSlot slot : slots) {
            work += slot.fetch(stored, view, onFailure);
        }
        return work;
    }
}
