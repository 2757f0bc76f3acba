package io.fencegate.storage.flow;

import io.fencegate.storage.session.Outlet;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;

/** How the event loop handles requests, responses and session ends in one state of the gateway. Event loop only. */
public interface GatewayRules {
    /**
     * A turn of the duty cycle begins.
     *
     * @param nowNs of a clock that only rises, in nanoseconds
     * @param epochNs nanoseconds since 1970-01-01T00:00Z
     */
    void onTurn(long nowNs, long epochNs);

    /** Takes requests. @return never another one */
    RequestHandler requests();

    /**
     * Reports that requests of a session were just decided.
     *
     * @param session that sent them
     * @param responseCount how many responses were queued for them, from 1
     */
    default void onRequests(final Session session, final int responseCount) {
        // Only a replicated gateway holds responses back for more than what they report.
    }

    /** How many requests may be read now of those that need a record. @return count from 0 */
    int recordsMax();

    /** Whether an open may be read where that is 0. @return false if there is no room for a fence either */
    boolean hasRoomForFence();

    /** Takes answers that may leave. @return never another one */
    Outlet outlet();

    /** Everything up to here is durable at the gateway's level. @return position of the journal */
    long durablePosition();

    /** Every fence up to here is on disk. @return offset of the fence log */
    long fenceOffsetSynced();

    /**
     * A session ends.
     *
     * @param session that ends
     * @param reason why
     */
    void onEnd(Session session, SessionEnd reason);
}
