package io.fencegate.storage.flow;

import io.fencegate.core.access.Principal;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/** The counters that the event loop updates. Event loop only. */
public interface EventLoopCounters {
    /** Counts a decided request by its verdict. */
    void count(Verdict verdict);

    /** Counts the payload bytes of an accepted write. */
    void accepted(int payloadLength);

    /**
     * Reports the start of a duty cycle that serves clients.
     *
     * @param position of the last record
     * @param durablePosition up to which the previous cycle could acknowledge writes
     */
    default void onDutyCycle(final long nowNs, final long position, final long durablePosition) {
        // Only a gateway that times its writes needs this.
    }

    /** Sets the number of sessions, including those that are not established yet. */
    void sessions(int count);

    /** Counts a response channel that has become back-pressured. */
    void countBackPressure();

    /** Counts a session that was ended because its client did not read its responses. */
    void countBlocked();

    /**
     * Reports a journaled refusal.
     *
     * @param refusal valid only during the call
     * @param fences resolves its handle to a name
     */
    default void onRefusalJournaled(final RefusedRequest refusal, final FenceTable fences) {
        // Only a gateway that logs refusals needs this.
    }

    /** Reports a read of a name for which a principal has no right. */
    default void onReadNotAllowed(
            final Principal principal, final DirectBuffer name, final int offset, final int length) {
        // Only a gateway that logs refusals needs this.
    }
}
