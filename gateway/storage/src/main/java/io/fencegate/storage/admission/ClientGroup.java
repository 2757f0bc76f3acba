package io.fencegate.storage.admission;

import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.storage.eventloop.ClientChannel;
import io.fencegate.storage.eventloop.Handover;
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
    private final Map<ClientChannel, Principal> admitted = new IdentityHashMap<>();
    private final int requestsStreamId;
    private final int responsesStreamId;
    private final Handover handover;
    private final SessionLimits limits;
    private int clients;

    /** The credentials with which all admitted clients were compared, or null. */
    private CredentialBook checked;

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
        final Session session = new Session(limits, nowNs, client.prefix(), client.principal());
        final ClientChannel channel =
                new ClientChannel(client.requests(), client.responses(), session, client.readPosition());
        admitted.put(channel, client.principal());
        // Its login may have begun before the last change.
        checked = null;
        handover.admit(channel);
    }

    /** Disconnects the clients whose principals the current credentials no longer have. */
    void disconnectRemoved(final CredentialBook current) {
        if (current != checked) {
            checked = current;
            admitted.forEach((channel, principal) -> {
                if (current.lacks(principal)) {
                    channel.disconnect();
                }
            });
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
