package io.fencegate.storage.session;

/**
 * The pending responses of one session. They are sent in request order, each once what it reports is durable. One extra slot
 * holds the {@code OVERLOADED} refusal; while that is taken too, the session is not read.
 *
 * <p>All slots are allocated at the start. Event loop only.
 */
public final class ResponseQueue {
    private final Answer[] places;
    private final int capacity;
    private int head;
    private int count;
    private boolean isBlocked;

    /**
     * Makes every place.
     *
     * @param capacity answers that may be pending, positive
     */
    public ResponseQueue(final int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException("response queue capacity must be positive: capacity=" + capacity);
        }
        this.capacity = capacity;
        places = new Answer[capacity + 1];
        for (int i = 0; i < places.length; i++) {
            places[i] = new Answer();
        }
    }

    /** Whether a request can be answered at all. @return false if it must not be read yet */
    public boolean hasRoom() {
        return count <= capacity;
    }

    /** Whether as many answers are pending as may. @return true if the next answer must be OVERLOADED */
    public boolean isFull() {
        return count >= capacity;
    }

    /** Answers that wait. @return count */
    public int size() {
        return count;
    }

    /**
     * The place of the next answer, to be filled before {@link #add()}.
     *
     * @return the place
     * @throws IllegalStateException if there is no room: an impossible state, see {@link #hasRoom()}
     */
    public Answer reserve() {
        if (!hasRoom()) {
            throw new IllegalStateException("the response queue is full: count=" + count + " capacity=" + capacity);
        }
        return places[at(count)];
    }

    /** The reserved place is filled: the answer waits for its turn. */
    public void add() {
        count++;
    }

    /**
     * Makes the newest responses also wait for an offset of the fence log.
     *
     * @param responseCount how many, at most {@link #size()}
     * @param fenceOffset that must be synced before they are sent
     */
    public void holdNewest(final int responseCount, final long fenceOffset) {
        for (int i = count - responseCount; i < count; i++) {
            places[at(i)].holdUntil(fenceOffset);
        }
    }

    /**
     * Lets answers go, the oldest first, until one is not ready or does not get through.
     *
     * @param session whose answers these are
     * @param durablePosition of the journal at the gateway's level
     * @param fenceOffsetSynced of the fence log
     * @param outlet that takes them
     * @return answers that left
     */
    public int release(
            final Session session, final long durablePosition, final long fenceOffsetSynced, final Outlet outlet) {
        int released = 0;
        isBlocked = false;
        while (count > 0) {
            final Answer answer = places[head];
            if (!answer.isReady(durablePosition, fenceOffsetSynced)) {
                break;
            }
            final Outlet.Result result = outlet.onAnswer(session, answer, durablePosition);
            if (result != Outlet.Result.SENT) {
                isBlocked = result == Outlet.Result.BLOCKED;
                break;
            }
            head = head + 1 == places.length ? 0 : head + 1;
            count--;
            released++;
        }
        return released;
    }

    /** {@return whether the last {@link #release} stopped at back pressure} */
    public boolean isBlocked() {
        return isBlocked;
    }

    private int at(final int index) {
        final int place = head + index;
        return place < places.length ? place : place - places.length;
    }
}
