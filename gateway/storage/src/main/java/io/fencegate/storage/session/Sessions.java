package io.fencegate.storage.session;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.LongHashSet;

/**
 * The established sessions, those that have ended recently, and the fences that they have pinned. Event loop only;
 * allocates only for relayed sessions, and when a session ends.
 */
public final class Sessions {
    /** How long a client has to open or pin its fences again. An idle one behind a busy proxy may take 100 s. */
    public static final long RECONNECT_GRACE_NS = TimeUnit.MINUTES.toNanos(2);

    private final ArrayDeque<Ended> recent = new ArrayDeque<>();
    private final LongHashSet recentNumbers = new LongHashSet();
    private final Long2LongCounterMap recentPinsByToken = new Long2LongCounterMap(0);
    private final LongHashSet numbers;
    private final Long2LongCounterMap pinsByToken;
    private final int sessionsMax;
    private int relayed;
    private long ended;
    private long nowNs;

    private record Ended(long number, long pinnedToken, long timeNs) {}

    public Sessions(final int sessionsMax) {
        this.sessionsMax = sessionsMax;
        // Sized so that direct sessions never make them grow.
        numbers = new LongHashSet(2 * sessionsMax);
        pinsByToken = new Long2LongCounterMap(4 * sessionsMax, 0.5f, 0);
    }

    /** Sets the monotonic time, and forgets the sessions whose grace period is over. */
    public void onDutyCycle(final long timeNs) {
        nowNs = timeNs;
        while (!recent.isEmpty() && nowNs - recent.peek().timeNs() >= RECONNECT_GRACE_NS) {
            final Ended session = recent.remove();
            recentNumbers.remove(session.number());
            if (session.pinnedToken() != 0) {
                recentPinsByToken.decrementAndGet(session.pinnedToken());
            }
        }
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
            recent.add(new Ended(session.number(), session.pinnedToken(), nowNs));
            recentNumbers.add(session.number());
            relayed -= session.isRelayed() ? 1 : 0;
            if (session.pinnedToken() != 0) {
                pinsByToken.decrementAndGet(session.pinnedToken());
                recentPinsByToken.incrementAndGet(session.pinnedToken());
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

    /** Returns whether the session with this number ended less than {@link #RECONNECT_GRACE_NS} ago. */
    public boolean hasEndedRecently(final long number) {
        return recentNumbers.contains(number);
    }

    /** Returns whether a session that {@linkplain #hasEndedRecently has ended recently} had pinned this token. */
    public boolean wasPinnedRecently(final long token) {
        return recentPinsByToken.get(token) > 0;
    }

    /** Returns how many established sessions have ended. */
    public long ended() {
        return ended;
    }
}
