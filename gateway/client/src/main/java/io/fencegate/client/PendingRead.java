package io.fencegate.client;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.GatewayReply;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import org.agrona.concurrent.UnsafeBuffer;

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
    private Verdict transientRefusal;

    /**
     * Starts a read.
     *
     * @param client the client, which the caller keeps polling
     * @param resource a valid resource name
     */
    public PendingRead(final FencegateClient client, final String resource) {
        this(client.gatewayLink(resource), resource);
    }

    PendingRead(final GatewayLink link, final String resource) {
        this.link = link;
        this.resource = resource;
        this.retry = link.readRetry();
        link.requestSession(true);
    }

    /** Polls the gateway until the record arrives or the call times out. */
    LastRecord await() {
        final CallTimer timer = link.timer();
        timer.begin(link.settings().times().callTimeoutNs());
        try {
            while (true) {
                final int workCount = link.poll();
                link.checkWentBack();
                final LastRecord record = pollRecord();
                if (record != null) {
                    return record;
                }
                if (timer.isOver() || link.refusal() != null) {
                    throw link.unreachable(transientRefusal == null ? "reply=none" : "verdict=" + transientRefusal);
                }
                timer.idle(workCount);
            }
        } finally {
            link.requestSession(false);
        }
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
                link.requestSession(false);
                throw link.unreachable("resource=" + resource);
            }
            return pollRecord();
        } finally {
            link.thread().exit(isOutermost);
        }
    }

    private LastRecord pollRecord() {
        if (session != null && session.reply() != null) {
            return onReply(session.reply());
        }
        final long nowNs = link.timer().nowNs();
        if (session == null || session.isLost()) {
            final GatewaySession active = link.session();
            if (active != null && active.offerRead(resource)) {
                session = active;
                retry.next(nowNs);
            }
        } else if (retry.isLate(nowNs)) {
            transientRefusal = null;
            session.onOverdue("timedOut=read");
        }
        return null;
    }

    private LastRecord onReply(final GatewayReply reply) {
        retry.onAnswered();
        if (reply.verdict() == Verdict.RECOVERING || reply.verdict() == Verdict.OVERLOADED) {
            transientRefusal = reply.verdict();
            session = null;
            return null;
        }
        link.requestSession(false);
        if (reply.verdict() != Verdict.FOUND) {
            throw new RefusedException(reply.verdict(), resource, 0, "");
        }
        final byte[] payload = reply.payload();
        if (new PayloadCrc().compute(new UnsafeBuffer(payload), 0, payload.length) != reply.payloadCrc()) {
            throw new RefusedException(Verdict.CORRUPT_PAYLOAD, resource, 0, "detectedBy=client during=read");
        }
        final GatewayReply.RecordPlace found = reply.record();
        return new LastRecord(
                resource,
                found.token(),
                found.sequence(),
                found.generation(),
                found.position(),
                payload,
                reply.offset());
    }
}
