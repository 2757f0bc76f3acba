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

    private static final long ADMITTED_TIMEOUT_MS = 2_000;

    private final int sessionsMax;
    private final LoginCounters counters;
    private final Queue<Long> admittedMs = new ArrayDeque<>();
    private long openedSeen;

    SessionLimit(final int sessionsMax, final LoginCounters counters) {
        this.sessionsMax = sessionsMax;
        this.counters = counters;
    }

    boolean hasCapacity(final long nowMs) {
        final long opened = counters.sessionsOpened();
        for (; openedSeen < opened && !admittedMs.isEmpty(); openedSeen++) {
            admittedMs.remove();
        }
        openedSeen = opened;
        while (!admittedMs.isEmpty() && nowMs - admittedMs.element() > ADMITTED_TIMEOUT_MS) {
            admittedMs.remove();
        }
        return counters.sessions() + admittedMs.size() < sessionsMax;
    }

    void onAdmitted(final long nowMs) {
        admittedMs.add(nowMs);
    }
}
