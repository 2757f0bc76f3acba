package io.fencegate.client;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.fetch.FetchLinks;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.GatewayReply;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: a non-blocking read. Several may be in progress at once.
 *
 * <p>Use it on the client's thread.
 *
 * @hidden
 */
public final class PendingRead {
    private final GatewayLink link;
    private final Supplier<FetchLinks> fetches;
    private final String resource;
    private final RetryTimer retry;
    private GatewaySession session;
    private GatewayReply received;
    private Verdict transientRefusal;
    private int attempts;

    /** Null unless the resource ends with a snapshot. */
    private LastRecordSearch search;

    /**
     * Starts a read.
     *
     * @param client the client, which the caller keeps polling
     * @param resource a valid resource name
     */
    public PendingRead(final FencegateClient client, final String resource) {
        this(client.gatewayLink(resource), client::fetchLinks, resource);
    }

    PendingRead(final GatewayLink link, final Supplier<FetchLinks> fetches, final String resource) {
        this.link = link;
        this.fetches = fetches;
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

    /**
     * Returns when the read last came closer to its response. A repeated read makes no progress, so that it times out.
     *
     * @param sinceNs the earliest time to return
     * @return a time of the monotonic clock
     */
    public long progressNs(final long sinceNs) {
        return attempts > 1 || search != null ? sinceNs : link.progressNs(sinceNs);
    }

    private LastRecord pollRecord() {
        if (search != null) {
            return search.poll();
        }
        final long nowNs = link.timer().nowNs();
        if (received != null) {
            return takeReply(nowNs);
        }
        if (session == null || session.isLost()) {
            start(nowNs);
        } else if (isOverdue(nowNs)) {
            transientRefusal = null;
            session.onOverdue("timedOut=read");
        }
        return null;
    }

    private void start(final long nowNs) {
        // Another read may have ended meanwhile, and withdrawn the request.
        link.requestSession(true);
        final GatewaySession active = link.session();
        if (active == null) {
            return;
        }
        if (!active.isReading()) {
            retry.next(nowNs);
        }
        if (active.tryStartRead(resource, reply -> received = reply)) {
            session = active;
            attempts++;
        }
    }

    private boolean isOverdue(final long nowNs) {
        final long attemptNs = link.settings().times().attemptTimeoutNs();
        final long delayNs = link.address().linkDelayNs();
        return session.silentNs(attemptNs + delayNs) >= attemptNs && retry.isLate(nowNs - delayNs);
    }

    private LastRecord takeReply(final long nowNs) {
        final GatewayReply reply = received;
        retry.onAnswered();
        retry.start(nowNs);
        if (reply.verdict() == Verdict.RECOVERING || reply.verdict() == Verdict.OVERLOADED) {
            transientRefusal = reply.verdict();
            received = null;
            session = null;
            return null;
        }
        link.requestSession(false);
        if (reply.verdict() == Verdict.UNSUPPORTED) {
            search = new LastRecordSearch(fetches.get().of(resource), resource);
            return null;
        }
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
