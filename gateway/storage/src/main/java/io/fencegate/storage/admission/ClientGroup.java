package io.fencegate.storage.admission;

import io.fencegate.storage.line.ClientChannel;
import io.fencegate.storage.line.Handover;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;

/**
 * The streams of one kind of client (sessions or replays), the count of such clients, and the handover to their agent.
 *
 * <p>The admission agent's thread.
 */
final class ClientGroup {
    private final int requestsStreamId;
    private final int responsesStreamId;
    private final Handover handover;
    private final SessionLimits limits;
    private int clients;

    ClientGroup(
            final int requestsStreamId,
            final int responsesStreamId,
            final Handover handover,
            final SessionLimits limits) {
        this.requestsStreamId = requestsStreamId;
        this.responsesStreamId = responsesStreamId;
        this.handover = handover;
        this.limits = limits;
    }

    int requestsStreamId() {
        return requestsStreamId;
    }

    int responsesStreamId() {
        return responsesStreamId;
    }

    /** Reserves a slot for a new client. Returns false if none is free. */
    boolean tryReserveSlot() {
        if (clients == handover.channelsMax()) {
            return false;
        }
        clients++;
        return true;
    }

    /** Releases a client's slot. */
    void releaseSlot() {
        clients--;
    }

    /** Creates the session of a client that is connected and logged in, and hands it to its agent. */
    void admit(final PendingClient client, final long nowNs) {
        final Session session = new Session(limits, nowNs, client.prefix(), client.principal());
        handover.admit(new ClientChannel(client.requests(), client.responses(), session, client.readPosition()));
    }

    /** Returns a client whose session has ended, or null. It holds its slot until {@link #releaseSlot}. */
    ClientChannel pollEnded() {
        return handover.pollLeft();
    }
}
