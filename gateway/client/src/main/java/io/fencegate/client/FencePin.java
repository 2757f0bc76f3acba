package io.fencegate.client;

import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.core.grant.Grant;

/**
 * Internal: keeps a grant's fence from being reclaimed while another process writes with the ticket. Unlike an open writer,
 * it does not take the resource from that process after a reconnect. A client supports one pin per partition, which lasts
 * until the client closes.
 *
 * <p>Use it on the client's thread.
 *
 * @hidden
 */
public final class FencePin {
    private final GatewayLink link;
    private final long token;
    private GatewaySession pinnedIn;

    /**
     * Creates a pin. The resource may be opened before or after it.
     *
     * @param client the client, which the caller keeps polling
     * @param grant the grant whose fence is kept
     */
    public FencePin(final FencegateClient client, final Grant grant) {
        this.link = client.gatewayLink(grant.resource());
        this.token = grant.token();
    }

    /** Keeps the client connected to the gateway, and pins the fence in each new session. It does not block. */
    public void poll() {
        final boolean isOutermost = link.thread().enter();
        try {
            link.requestSession(true);
            final GatewaySession session = link.session();
            if (session != null && session != pinnedIn && session.offerPin(token)) {
                pinnedIn = session;
            }
        } finally {
            link.thread().exit(isOutermost);
        }
    }
}
