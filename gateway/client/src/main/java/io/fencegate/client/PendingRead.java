package io.fencegate.client;

import io.fencegate.client.gateway.GatewayReply;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.session.RetryTimer;

/**
 * Internal: a non-blocking read. A client supports one read per partition at a time, blocking or not.
 *
 * <p>Use it on the client's thread.
 */
public final class PendingRead {
    private final GatewayLink link;
    private final String resource;
    private final RetryTimer retry;
    private GatewaySession session;

    /**
     * Starts a read.
     *
     * @param client the client, which the caller keeps polling
     * @param resource a valid resource name
     */
    public PendingRead(final FencegateClient client, final String resource) {
        this.link = client.gateway(resource);
        this.resource = resource;
        this.retry = link.config().times().newRetryTimer();
        link.ask(true);
    }

    /**
     * Sends or repeats the request when needed. It throws what {@link FencegateClient#read} throws, but never times
     * out.
     *
     * @return the record, or null until it has arrived
     */
    public LastRecord poll() {
        final boolean isOutermost = link.thread().enter();
        try {
            link.checkWentBack();
            if (link.refusal() != null) {
                link.ask(false);
                throw link.unreachable("resource=" + resource);
            }
            final GatewayReply reply = pollReply();
            return reply == null ? null : onReply(reply);
        } finally {
            link.thread().exit(isOutermost);
        }
    }

    private GatewayReply pollReply() {
        final long nowNs = link.timer().nowNs();
        if (session == null || session.isLost()) {
            final GatewaySession active = link.session();
            if (active != null && active.offerRead(resource)) {
                session = active;
                retry.next(nowNs);
            }
            return null;
        }
        if (session.reply() == null && retry.isLate(nowNs)) {
            session.lose("timedOut=read");
        }
        return session.reply();
    }

    private LastRecord onReply(final GatewayReply reply) {
        if (GatewayCalls.isTransient(reply.verdict())) {
            session = null;
            return null;
        }
        link.ask(false);
        return new GatewayCalls(link).toRecord(resource, reply);
    }
}
