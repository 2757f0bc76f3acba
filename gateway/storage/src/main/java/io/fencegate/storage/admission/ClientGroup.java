package io.fencegate.storage.admission;

import io.fencegate.core.login.Credentials;
import io.fencegate.storage.eventloop.ClientChannel;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.storage.session.AccessChanges;
import io.fencegate.storage.session.Permit;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.storage.trunk.Trunk;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The streams of one kind of client (sessions or replays), the count of such clients, and the handover to their agent.
 *
 * <p>The admission agent's thread.
 */
final class ClientGroup {
    private final Map<ClientChannel, Permit> admitted = new IdentityHashMap<>();
    private final AccessChanges accessChanges = new AccessChanges();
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
        if (Trunk.isTrunk(client.requests())) {
            final Trunk trunk = new Trunk(client.requests(), client.responses(), client.logins(), limits);
            handover.admit(ClientChannel.ofTrunk(client.requests(), client.responses(), trunk, client.readPosition()));
            return;
        }
        final Session session = new Session(limits, nowNs, client.permit());
        final ClientChannel channel =
                new ClientChannel(client.requests(), client.responses(), session, client.readPosition());
        admitted.put(channel, client.permit());
        // Its login may have begun before the last change.
        disconnectIfWithdrawn(channel, client.permit());
        handover.admit(channel);
    }

    /** Disconnects the clients that have lost their secret or a right. */
    void disconnectWithdrawn(final Credentials credentials) {
        if (accessChanges.poll(credentials)) {
            admitted.forEach(ClientGroup::disconnectIfWithdrawn);
        }
    }

    private static void disconnectIfWithdrawn(final ClientChannel channel, final Permit permit) {
        if (permit.isWithdrawn()) {
            channel.disconnect();
        }
    }

    /** Returns a client whose session has ended, or null. It holds its slot until {@link #releaseSlot}. */
    ClientChannel pollEnded() {
        final ClientChannel ended = handover.pollLeft();
        if (ended != null) {
            admitted.remove(ended);
        }
        return ended;
    }
}
