package io.fencegate.proxy.engine.write;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.WriterErrors;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.core.grant.Grant;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Call;
import io.fencegate.proxy.engine.call.Scope;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A call that waits in the queue of a {@link LeaseWriter}, which also applies its deadline.
 *
 * @param <T> the value of a success
 */
abstract class WriterCall<T> extends Call<T> {
    final Grant grant;

    /** Null for the proxy's own. */
    final String label;

    /** Set when the call is submitted. */
    LeaseWriter owner;

    WriterCall(final Scope scope, final Grant grant, final Result<T> result) {
        this(scope, grant, scope.label, result);
    }

    WriterCall(final Scope scope, final Grant grant, final String label, final Result<T> result) {
        super(scope, result);
        this.label = label;
        this.grant = grant;
    }

    /** Offers the request to an open writer. Returns what {@link WriterSession#offer} does, or throws a refusal. */
    abstract long offer(WriterSession writer, GatewayLink gateway, UnsafeBuffer view);

    /** Whether later calls must wait for its outcome, because it changes what their offsets mean. */
    boolean isDeletion() {
        return false;
    }

    /** {@code offset} is that of the last record. */
    abstract void onAccepted(long offset);

    /** The call has failed for good, and its last attempt has stored nothing. */
    void onFailed(final FencegateException cause) {
        fail(cause);
    }

    /** Like {@link #onFailed}, for the oldest write of a writer that has not stopped. */
    void onRefused(final WriterSession writer) {
        onFailed(WriterErrors.refusalOfOldest(writer));
    }

    /** The request was sent, and its outcome is unknown. Returns true to have it sent again, or else fails. */
    abstract boolean onInDoubt(String cause);

    @Override
    protected final void work(final long nowNs) {
        throw new IllegalStateException("a writer's calls are not scheduled");
    }
}
