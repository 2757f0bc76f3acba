package io.fencegate.client;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.GatewayReply;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Blocking reads from the gateway.
 *
 * <p>The client's thread.
 */
final class GatewayCalls {
    private final PayloadCrc payloadCrc = new PayloadCrc();
    private final GatewayLink link;
    private final CallTimer timer;
    private final RetryTimer replyRetry;

    GatewayCalls(final GatewayLink link) {
        this.link = link;
        this.timer = link.timer();
        this.replyRetry = link.config().times().newRetryTimer();
    }

    LastRecord read(final String resource) {
        if (!ResourceName.isValid(resource)) {
            throw new RefusedException(Verdict.MALFORMED, String.valueOf(resource), 0, ResourceName.RULE);
        }
        return read(resource, session -> session.offerRead(resource));
    }

    /** Reads the resource that somebody writes to. */
    LastRecord read(final WriterSession writer) {
        return read(writer.grant().resource(), session -> session.offerRead(writer));
    }

    private LastRecord read(final String resource, final Predicate<GatewaySession> offer) {
        return toRecord(resource, ask(offer));
    }

    LastRecord toRecord(final String resource, final GatewayReply reply) {
        if (reply.verdict() != Verdict.FOUND) {
            throw new RefusedException(reply.verdict(), resource, 0, "");
        }
        final byte[] payload = reply.payload();
        if (payloadCrc.compute(new UnsafeBuffer(payload), 0, payload.length) != reply.payloadCrc()) {
            throw new RefusedException(Verdict.CORRUPT_PAYLOAD, resource, 0, "detectedBy=client during=read");
        }
        final GatewayReply.RecordPlace place = reply.record();
        return new LastRecord(resource, place.token(), place.sequence(), place.generation(), place.position(), payload);
    }

    private GatewayReply ask(final Predicate<GatewaySession> offer) {
        timer.begin(link.config().callTimeoutNs());
        link.ask(true);
        try {
            while (true) {
                final int workCount = link.poll();
                link.checkWentBack();
                final GatewaySession session = link.session();
                final GatewayReply reply = session != null && offer.test(session) ? await(session) : null;
                if (reply != null && !isTransient(reply.verdict())) {
                    return reply;
                }
                if (timer.isOver() || link.refusal() != null) {
                    throw link.unreachable(reply == null ? "reply=none" : "verdict=" + reply.verdict());
                }
                timer.idle(workCount);
            }
        } finally {
            link.ask(false);
        }
    }

    private GatewayReply await(final GatewaySession session) {
        replyRetry.next(timer.nowNs());
        while (!session.isLost() && !timer.isOver()) {
            final int workCount = link.poll();
            if (session.reply() != null) {
                replyRetry.onAnswered();
                return session.reply();
            }
            if (replyRetry.isLate(timer.nowNs())) {
                session.lose("timedOut=read");
            }
            timer.idle(workCount);
        }
        return null;
    }

    static boolean isTransient(final Verdict verdict) {
        return verdict == Verdict.RECOVERING || verdict == Verdict.OVERLOADED;
    }
}
