package io.fencegate.cluster.login;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Enforces the session limit. It counts the sessions that are open in the log, plus those that were admitted but are
 * not yet in it. An admitted session that never reaches the log, because the leader changed, counts for 2 s.
 *
 * <p>Runs on the consensus thread.
 */
public final class SessionLimit {
    /** The connections that Aeron Cluster allows above the session limit, so that they can be sent a refusal. */
    public static final int CONNECTING_MAX = 64;

    private static final long LET_IN_MAX_MS = 2_000;

    private final int sessionsMax;
    private final LoginCounters counters;
    private final Queue<Long> letInMs = new ArrayDeque<>();
    private long openedSeen;

    SessionLimit(final int sessionsMax, final LoginCounters counters) {
        this.sessionsMax = sessionsMax;
        this.counters = counters;
    }

    boolean hasRoom(final long nowMs) {
        final long opened = counters.sessionsOpened();
        for (; openedSeen < opened && !letInMs.isEmpty(); openedSeen++) {
            letInMs.remove();
        }
        openedSeen = opened;
        while (!letInMs.isEmpty() && nowMs - letInMs.element() > LET_IN_MAX_MS) {
            letInMs.remove();
        }
        return counters.sessions() + letInMs.size() < sessionsMax;
    }

    void onLetIn(final long nowMs) {
        letInMs.add(nowMs);
    }
}
