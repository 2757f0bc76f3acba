package io.fencegate.proxy.engine.write;

import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.session.writer.OfferCode;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.core.grant.Grant;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.call.Scope;
import org.agrona.concurrent.UnsafeBuffer;

/** A trim or a deletion. One that is in doubt is not repeated, because it might then remove newer records. */
public final class RemovalCall extends WriterCall<Void> {
    /** Null for a deletion. */
    private final Trim trim;

    private final boolean isOnce;

    /** With {@code isOnce}, a deletion succeeds without effect if its token has deleted the resource before. */
    public RemovalCall(
            final Scope scope, final Grant grant, final Trim trim, final boolean isOnce, final Result<Void> result) {
        super(scope, grant, result);
        this.trim = trim;
        this.isOnce = isOnce;
    }

    @Override
    long offer(final WriterSession writer, final GatewayLink gateway, final UnsafeBuffer view) {
        if (isOnce && writer.window().size() > 0) {
            return OfferCode.BACK_PRESSURED;
        }
        // A record takes a sequence and an offset, and a deletion takes a sequence and resets the offsets.
        if (isOnce && writer.sequenceAcknowledged() > writer.offsetNext()) {
            succeed(null);
            return 0;
        }
        final SessionPort port = gateway.portForOffer(writer);
        return trim == null ? writer.offerDeletion(port) : writer.offer(port, trim);
    }

    @Override
    boolean isDeletion() {
        return trim == null;
    }

    @Override
    void onAccepted(final long offset) {
        succeed(null);
    }

    @Override
    boolean onInDoubt(final String cause) {
        final String advice = isOnce || trim != null ? "Repeat it." : "Repeat it with ONCE, or list the resource.";
        fail(Failures.inDoubt(trim == null ? "deletion" : "trim", grant, cause, advice));
        return false;
    }
}
