package io.fencegate.proxy.engine;

import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.core.grant.Grant;
import io.fencegate.proxy.backend.Result;
import org.agrona.concurrent.UnsafeBuffer;

/** A trim or a deletion. One that is in doubt is not repeated, because it might then remove newer records. */
final class RemovalCall extends WriterCall<Void> {
    /** Null for a deletion. */
    private final Trim trim;

    RemovalCall(final Scope scope, final Grant grant, final Trim trim, final Result<Void> result) {
        super(scope, grant, result);
        this.trim = trim;
    }

    @Override
    long offer(final WriterSession writer, final GatewayLink gateway, final UnsafeBuffer view) {
        final SessionPort port = gateway.portForOffer(writer);
        return trim == null ? writer.offerDeletion(port) : writer.offer(port, trim);
    }

    @Override
    void onAccepted(final long offset) {
        succeed(null);
    }

    @Override
    boolean onInDoubt(final String cause) {
        fail(Failures.inDoubt(trim == null ? "deletion" : "trim", grant, cause, "List the resource to find out."));
        return false;
    }
}
