package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.grant.Verdict;

/** Counts what the line does. Called by the line's thread. */
public interface Tally {
    /**
     * A request was decided.
     *
     * @param verdict of its answer
     */
    void count(Verdict verdict);

    /**
     * A write was accepted.
     *
     * @param payloadLength in bytes
     */
    void accepted(int payloadLength);

    /**
     * A client has come or left.
     *
     * @param count of sessions, welcomed or not
     */
    void sessions(int count);

    /** The way to a client that takes its answers too slowly has become blocked. */
    void countBackPressure();

    /** A session was ended because its answers were not taken. */
    void countBlocked();

    /**
     * A refusal was journaled.
     *
     * @param refusal valid during the call
     * @param fences that name its handle
     */
    default void onRefusalJournaled(final RefusedRequest refusal, final FenceTable fences) {
        // Only a gateway with a log needs it.
    }
}
