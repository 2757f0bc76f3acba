package io.fencegate.client.lease;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;

/**
 * A lease as the sequencer granted or renewed it. It may have ended since; only the gateway decides whether a write is
 * accepted.
 *
 * <p>Immutable and thread-safe.
 *
 * @param grant the lease's grant
 * @param remainingMs the time left when the sequencer responded, in milliseconds of log time (the sequencer's
 *     replicated clock, which stops while there is no leader)
 * @param firstSentNs the {@link System#nanoTime()} at which the command was first sent, a lower bound for the lease's
 *     start; valid only in this process
 */
public record Lease(Grant grant, long remainingMs, long firstSentNs) {
    /** {@return the resource name} */
    public String resource() {
        return grant.resource();
    }

    /** {@return the fencing token} */
    public long token() {
        return grant.token();
    }

    /** {@return the grant as one line of text, for another process of the same holder} */
    public String ticket() {
        return Ticket.format(grant);
    }
}
