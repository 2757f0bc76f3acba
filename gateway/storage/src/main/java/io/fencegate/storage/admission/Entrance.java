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
final class Entrance {
    private final int requestsStreamId;
    private final int answersStreamId;
    private final Handover handover;
    private final SessionLimits limits;
    private int clients;

    Entrance(
            final int requestsStreamId,
            final int answersStreamId,
            final Handover handover,
            final SessionLimits limits) {
        this.requestsStreamId = requestsStreamId;
        this.answersStreamId = answersStreamId;
        this.handover = handover;
        this.limits = limits;
    }

    int requestsStreamId() {
        return requestsStreamId;
    }

    int answersStreamId() {
        return answersStreamId;
    }

    /** Reserves a slot for a new client. Returns false if none is free. */
    boolean enter() {
        if (clients == handover.channelsMax()) {
            return false;
        }
        clients++;
        return true;
    }

    /** Releases a client's slot. */
    void leave() {
        clients--;
    }

    /** Creates the session of a client that is connected and logged in, and hands it to its agent. */
    void admit(final Admission admission, final long nowNs) {
        final Session session = new Session(limits, nowNs, admission.prefix(), admission.principal());
        handover.admit(new ClientChannel(admission.requests(), admission.answers(), session, admission.read()));
    }

    /** Returns a client whose session has ended, or null. It holds its slot until {@link #leave}. */
    ClientChannel pollLeft() {
        return handover.pollLeft();
    }
}
