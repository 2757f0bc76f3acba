package io.fencegate.storage.line;

import io.fencegate.core.fence.RecordRef;
import io.fencegate.journal.StoredRecords;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionState;
import java.util.function.Consumer;

/**
 * Records of older segments on their way to the line, which opens no file and waits for no disk: it says which one it
 * wants, and finds it here in a later turn. What was read lately stays, until its place is needed.
 *
 * <p>Neither side waits for the other; after warm-up the line's does not allocate.
 */
public final class OlderRecords {
    /** Records that may be on their way at a time. */
    static final int PLACES = 8;

    private final OlderRecord[] places = new OlderRecord[PLACES];
    private final RecordView view = new RecordView();
    private int placeNext;
    private Session first;

    /** Takes the memory of every place. */
    public OlderRecords() {
        for (int i = 0; i < PLACES; i++) {
            places[i] = new OlderRecord();
        }
    }

    /**
     * Looks for a record, and asks for it if it is not here. Who found no place gets the next one, before those who were just
     * served ask again. The line's thread.
     *
     * @param session that waits for it
     * @param record that is wanted
     * @return the place where it was looked for, kept until it is {@linkplain OlderRecord#seen seen}; null while it is on its
     *     way, or waits for a place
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

    /**
     * A session takes no answers now: nobody waits for its sake. The line's thread.
     *
     * @param session whose client does not read
     */
    void leave(final Session session) {
        giveWay(session);
        for (final OlderRecord place : places) {
            place.leave(session);
        }
    }

    private void giveWay(final Session session) {
        first = first == session ? null : first;
    }

    /** Whether the line waits for a record. Any thread. @return true until all were looked for */
    public boolean isAnyWanted() {
        for (final OlderRecord place : places) {
            if (!place.isFetched()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Brings what is wanted. The replay agent's thread.
     *
     * @param stored records of the journal
     * @param onFailure is told of a record that is damaged or cannot be read now; who asked for it is refused
     * @return records that were looked for
     */
    public int fetch(final StoredRecords stored, final Consumer<RuntimeException> onFailure) {
        int work = 0;
        for (final OlderRecord place : places) {
            work += place.fetch(stored, view, onFailure);
        }
        return work;
    }
}
