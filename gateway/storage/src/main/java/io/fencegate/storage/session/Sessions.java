package io.fencegate.storage.session;

import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.LongHashSet;

/** The established sessions, and the fences that they have pinned. Event loop only; allocates only for relayed sessions. */
public final class Sessions {
    private final LongHashSet numbers;
    private final Long2LongCounterMap pinsByToken;
    private final int sessionsMax;
    private int relayed;
    private long ended;

    public Sessions(final int sessionsMax) {
        this.sessionsMax = sessionsMax;
        // Sized so that direct sessions never make them grow.
        numbers = new LongHashSet(2 * sessionsMax);
        pinsByToken = new Long2LongCounterMap(4 * sessionsMax, 0.5f, 0);
    }

    /** Returns whether another direct session is allowed. */
    public boolean hasRoom() {
        return numbers.size() - relayed < sessionsMax;
    }

    /** Establishes a session, under a number that no other session has had. */
    public void establish(final Session session, final long number, final long clientId) {
        session.welcome(number, clientId);
        numbers.add(number);
        relayed += session.isRelayed() ? 1 : 0;
    }

    /** Removes a session that has ended, and its pin. Does nothing if it was never established. */
    public void remove(final Session session) {
        if (numbers.remove(session.number())) {
            ended++;
            relayed -= session.isRelayed() ? 1 : 0;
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

    public boolean isPinned(final long token) {
        return pinsByToken.get(token) > 0;
    }

    /** Returns whether the session with this number is established and has not ended. */
    public boolean isEstablished(final long number) {
        return numbers.contains(number);
    }

    /** Returns how many established sessions have ended. */
    public long ended() {
        return ended;
    }
}
