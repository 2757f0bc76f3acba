package io.fencegate.storage.flow;

import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;

/**
 * The event loop's behaviour in one state of the gateway: recovering or standing by, serving, or leading a replicated
 * gateway. It supplies the request handler, the response sink and the durable positions. Event loop only.
 */
public interface GatewayRules {
    /**
     * Called at the start of each duty cycle.
     *
     * @param nowNs the monotonic clock's time
     * @param epochNs the wall-clock time, in nanoseconds since the epoch
     */
    void onTurn(long nowNs, long epochNs);

    /** Returns the request handler, which is always the same object. */
    RequestHandler requests();

    /**
     * Reports that requests of a session were just decided.
     *
     * @param session that sent them
     * @param responseCount how many slots their responses have taken, from 1; an acceptance that joins the run of an
     *     earlier slot takes none, and waits for its record
     */
    default void onRequests(final Session session, final int responseCount) {
        // Only a replicated gateway delays a response beyond the durability of what it reports.
    }

    /** Returns how many requests that append a record may be read now; 0 applies back pressure. */
    int recordsMax();

    /** Returns whether an open may still be read while {@link #recordsMax()} is 0. */
    boolean hasRoomForFence();

    /** Returns the sink for responses that are ready, which is always the same object. */
    ResponseSink sink();

    /** Returns the journal position up to which records are durable at the gateway's level. */
    long durablePosition();

    /** Returns the fence log offset up to which fences are durable. */
    long fenceOffsetSynced();

    /** Called when a session ends. */
    void onEnd(Session session, SessionEnd reason);
}
