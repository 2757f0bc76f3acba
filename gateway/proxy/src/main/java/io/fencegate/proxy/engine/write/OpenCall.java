package io.fencegate.proxy.engine.write;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.core.grant.Grant;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.Session;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Waits until a writer is open, and so its fence is raised. It sends nothing of its own. */
public final class OpenCall extends WriterCall<Long> {
    private final Consumer<FencegateException> failure;

    /** {@code success} receives the next offset. */
    public OpenCall(
            final Session session,
            final Grant grant,
            final String label,
            final Consumer<Long> success,
            final Consumer<FencegateException> failure) {
        super(session.background, grant, label, new Callbacks<>(success, unused -> {}));
        this.failure = failure;
    }

    @Override
    long offer(final WriterSession writer, final GatewayLink gateway, final UnsafeBuffer view) {
        succeed(writer.offsetNext());
        return 0;
    }

    @Override
    void onFailed(final FencegateException cause) {
        if (!isEnded()) {
            end();
            failure.accept(cause);
        }
    }

    @Override
    void onAccepted(final long offset) {
        throw new IllegalStateException("an open is never in the window");
    }

    @Override
    boolean onInDoubt(final String cause) {
        throw new IllegalStateException("an open is never in the window");
    }
}
