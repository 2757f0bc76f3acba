package io.fencegate.storage.session;

import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.LongHashSet;

/** The sessions that were welcomed and have not ended. The line's thread; does not allocate. */
public final class Sessions {
    private final LongHashSet numbers;
    private final Long2LongCounterMap pinsByToken;
    private final int sessionsMax;
    private long ended;

    /**
     * A gateway without clients.
     *
     * @param sessionsMax sessions that may be welcomed at a time
     */
    public Sessions(final int sessionsMax) {
        this.sessionsMax = sessionsMax;
        // So much room that it never grows.
        numbers = new LongHashSet(2 * sessionsMax);
        pinsByToken = new Long2LongCounterMap(4 * sessionsMax, 0.5f, 0);
    }

    /** Whether another session may be welcomed. @return false if as many are as may */
    public boolean hasRoom() {
        return numbers.size() < sessionsMax;
    }

    /**
     * The client of a session said who it is.
     *
     * @param session that is welcomed
     * @param number that it gets, never used before
     * @param clientId of the client
     */
    public void welcome(final Session session, final long number, final long clientId) {
        session.welcome(number, clientId);
        numbers.add(number);
    }

    /**
     * A session is over, welcomed or not.
     *
     * @param session of a client that has left
     */
    public void remove(final Session session) {
        if (numbers.remove(session.number())) {
            ended++;
            if (session.pinnedToken() != 0) {
                pinsByToken.decrementAndGet(session.pinnedToken());
            }
        }
    }

    /**
     * Keeps a fence from being reclaimed until a session ends. Only a session's first pin counts.
     *
     * @param session that was welcomed
     * @param token of the fence, which need not be raised yet
     */
    public void pin(final Session session, final long token) {
        if (token > 0 && session.pinnedToken() == 0) {
            session.pin(token);
            pinsByToken.incrementAndGet(token);
        }
    }

    /**
     * Checks whether any session has pinned a fence.
     *
     * @param token of the fence
     * @return true if it must not be reclaimed
     */
    public boolean isPinned(final long token) {
        return pinsByToken.get(token) > 0;
    }

    /**
     * Whether a session has not ended.
     *
     * @param number of a session that was welcomed
     * @return true if its client is there
     */
    public boolean isThere(final long number) {
        return numbers.contains(number);
    }

    /** {@return how many welcomed sessions have ended} */
    public long ended() {
        return ended;
    }
}
