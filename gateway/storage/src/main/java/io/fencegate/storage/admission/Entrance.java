package io.fencegate.storage.admission;

import io.fencegate.storage.line.ClientChannel;
import io.fencegate.storage.line.Handover;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;

/**
 * One kind of clients: by which streams they come, how many there are, and who takes them.
 *
 * <p>The admission agent's thread.
 */
final class Entrance {
    private final int requestsStreamId;
    private final int answersStreamId;
    private final Handover handover;
    private final SessionLimits limits;
    private int clients;

    /**
     * Nobody has come.
     *
     * @param requestsStreamId by which they come
     * @param answersStreamId by which they are answered
     * @param handover to who takes them
     * @param limits of their sessions
     */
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

    /** A client comes; false if there are as many as may be. */
    boolean enter() {
        if (clients == handover.channelsMax()) {
            return false;
        }
        clients++;
        return true;
    }

    /** A client that came is gone. */
    void leave() {
        clients--;
    }

    /** A client has a way for its answers, and has logged in where it must. */
    void admit(final Admission admission, final long nowNs) {
        final Session session = new Session(limits, nowNs, admission.prefix(), admission.principal());
        handover.admit(new ClientChannel(admission.requests(), admission.answers(), session, admission.read()));
    }

    /** A client whose session is over, and which has not {@linkplain #leave left} yet; null if there is none. */
    ClientChannel pollLeft() {
        return handover.pollLeft();
    }
}
