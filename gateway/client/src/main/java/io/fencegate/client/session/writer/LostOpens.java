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

    private GatewayIdentity asked;
    private long session;
    private long lostNs;
    private int inSession;
    private int inOthers;

    /** Adds an open that was sent to the given gateway in the given session. */
    void add(final GatewayIdentity by, final long asking, final long nowNs) {
        if (!maySurprise(by, nowNs)) {
            inOthers = 0;
            inSession = 0;
        } else if (asking != session) {
            inOthers += inSession;
            inSession = 0;
        }
        inSession++;
        session = asking;
        asked = by;
        lostNs = nowNs;
    }

    /** A later open got its response, so the earlier ones of that session have been served. */
    void onAnswered(final long answering) {
        inSession = answering == session ? 0 : inSession;
    }

    /** Returns whether a lost open explains a refusal from the given gateway. Each one explains at most one. */
    boolean explain(final Verdict refusal, final GatewayIdentity by, final long nowNs) {
        final boolean isServed = refusal == Verdict.NOT_OWNER && maySurprise(by, nowNs);
        inSession -= isServed && inOthers == 0 ? 1 : 0;
        inOthers -= isServed && inOthers > 0 ? 1 : 0;
        return isServed;
    }

    /** Whether none of them can be served any more. */
    boolean isOver(final long nowNs) {
        return inSession + inOthers == 0 || nowNs - lostNs >= SERVED_WITHIN_NS;
    }

    /** Whether the given gateway may still serve one. A later generation never does. */
    private boolean maySurprise(final GatewayIdentity by, final long nowNs) {
        return !isOver(nowNs) && by.equals(asked);
    }
}
