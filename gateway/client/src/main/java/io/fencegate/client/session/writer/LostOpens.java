package io.fencegate.client.session.writer;

import io.fencegate.core.grant.Verdict;
import java.util.concurrent.TimeUnit;

/**
 * Counts the opens under one grant whose responses are no longer awaited. A gateway may still serve one, which gives
 * the resource to a session that nobody uses, so the writer has to open again. Once none can be served any more,
 * another owner must be another process with the same ticket. Not thread-safe.
 */
final class LostOpens {
    /**
     * By then a gateway has read all of an ended session: a driver lingers for 5 s, and reports the end within 10 s.
     */
    static final long SERVED_WITHIN_NS = TimeUnit.SECONDS.toNanos(30);

    private GatewayIdentity gateway;
    private long session;
    private long lostNs;
    private int inSession;
    private int inOthers;

    /** Adds an open that was sent to the given gateway in the given session. */
    void add(final GatewayIdentity identity, final long sessionNumber, final long nowNs) {
        if (!mayBeServedBy(identity, nowNs)) {
            inOthers = 0;
            inSession = 0;
        } else if (sessionNumber != session) {
            inOthers += inSession;
            inSession = 0;
        }
        inSession++;
        session = sessionNumber;
        gateway = identity;
        lostNs = nowNs;
    }

    /** A later open got its response, so the earlier ones of that session have been served. */
    void onResponse(final long sessionNumber) {
        inSession = sessionNumber == session ? 0 : inSession;
    }

    /** Returns whether a lost open explains a refusal from the given gateway. Each one explains at most one. */
    boolean explain(final Verdict refusal, final GatewayIdentity identity, final long nowNs) {
        final boolean isServed = refusal == Verdict.NOT_OWNER && mayBeServedBy(identity, nowNs);
        inSession -= isServed && inOthers == 0 ? 1 : 0;
        inOthers -= isServed && inOthers > 0 ? 1 : 0;
        return isServed;
    }

    /** Whether none of them can be served any more. */
    boolean isExpired(final long nowNs) {
        return inSession + inOthers == 0 || nowNs - lostNs >= SERVED_WITHIN_NS;
    }

    /** Whether the given gateway may still serve one. A later generation never does. */
    private boolean mayBeServedBy(final GatewayIdentity identity, final long nowNs) {
        return !isExpired(nowNs) && identity.equals(gateway);
    }
}
