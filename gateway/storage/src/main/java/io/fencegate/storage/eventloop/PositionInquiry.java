package io.fencegate.storage.eventloop;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The replay agent's request to the event loop for the journal's last position. One request is in progress at a time.
 * Methods are for the replay agent unless they say otherwise.
 * <pre>
 *   FREE --ask--> REQUESTED --complete--> COMPLETED --done--> FREE
 *      replay agent        event loop          replay agent
 * </pre>
 *
 * <p>Neither thread waits for the other; does not allocate.
 */
public final class PositionInquiry {
    private static final int FREE = 0;
    private static final int REQUESTED = 1;
    private static final int COMPLETED = 2;

    private final AtomicInteger state = new AtomicInteger(FREE);
    private long position;

    /** Requests the position. Returns false if another request is in progress. */
    public boolean ask() {
        if (state.get() != FREE) {
            return false;
        }
        state.setRelease(REQUESTED);
        return true;
    }

    /**
     * Responds to the request, if there is one. Event loop only.
     *
     * @param positionLast the position of the journal's last record
     * @return the work count
     */
    public int complete(final long positionLast) {
        if (state.getAcquire() != REQUESTED) {
            return 0;
        }
        position = positionLast;
        state.setRelease(COMPLETED);
        return 1;
    }

    /** Returns whether a request is waiting for {@link #complete}. Event loop only. */
    public boolean isAsked() {
        return state.getAcquire() == REQUESTED;
    }

    /** Returns whether the result is available. It may be read only from then until {@link #done}. */
    public boolean isCompleted() {
        return state.getAcquire() == COMPLETED;
    }

    /** Releases the result, so that another request may be made. */
    public void done() {
        state.setRelease(FREE);
    }

    /** Returns the position of the journal's last record of any kind at the time of the response. */
    public long position() {
        return position;
    }
}
