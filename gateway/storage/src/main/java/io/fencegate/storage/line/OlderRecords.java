package io.fencegate.storage.line;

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
    static final int PLACES = 8;

    private final OlderRecord[] places = new OlderRecord[PLACES];
    private final RecordView view = new RecordView();
    private int placeNext;
    private Session first;

    /** Allocates all slots. */
    public OlderRecords() {
        for (int i = 0; i < PLACES; i++) {
            places[i] = new OlderRecord();
        }
    }

    /**
     * Looks up a record, and requests it if it is not cached. A session that found no free slot gets the next one,
     * ahead of the sessions that were just served. Event loop only.
     *
     * @return the slot with the result, which is reserved until {@link OlderRecord#seen}; null while the fetch is in
     *     progress or waits for a slot
     */
    OlderRecord find(final Session session, final RecordRef record) {
        int free = PLACES;
        for (int i = 0; i < PLACES; i++) {
            final int index = (placeNext + i) % PLACES;
            final OlderRecord place = places[index];
            if (place.isFor(record)) {
                if (!place.isFetched()) {
                    return null;
                }
                giveWay(session);
                return place;
            }
            if (free == PLACES && place.isFree()) {
                free = index;
            }
        }
        final boolean isNext = first == null || first == session || first.state() == SessionState.ENDED;
        if (isNext && free < PLACES) {
            places[free].want(record, session);
            placeNext = (free + 1) % PLACES;
            first = null;
        } else if (isNext) {
            first = session;
        }
        return null;
    }

    /** Drops all claims of a session that is back-pressured, so that others do not wait for it. Event loop only. */
    void leave(final Session session) {
        giveWay(session);
        for (final OlderRecord place : places) {
            place.leave(session);
        }
    }

    private void giveWay(final Session session) {
        first = first == session ? null : first;
    }

    /** Returns whether any fetch is pending. Any thread. */
    public boolean isAnyWanted() {
        for (final OlderRecord place : places) {
            if (!place.isFetched()) {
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
        for (final OlderRecord place : places) {
            work += place.fetch(stored, view, onFailure);
        }
        return work;
    }
}
