package io.fencegate.app.lock;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseWatch;
import io.fencegate.client.lease.PendingDescribe;
import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;

/**
 * Watches a held lease for signs that it has ended, as by a revocation. Only a renewal proves that.
 *
 * <p>Runs on the main thread.
 */
final class EndWatch implements WatchListener, AutoCloseable {
    private final FencegateClient client;
    private final Lease lease;
    private final LeaseWatch watch;
    private boolean mayHaveEnded;

    /** Asks who held the lease when the last subscription began. Null once that is known. */
    private PendingDescribe holder;

    EndWatch(final FencegateClient client, final Lease lease) {
        this.client = client;
        this.lease = lease;
        this.watch = client.watch(lease.resource(), this);
    }

    /** Returns whether there has been a sign since the last call. It does not block. */
    boolean poll() {
        final boolean result = mayHaveEnded || holder != null && hadEnded();
        mayHaveEnded = false;
        return result;
    }

    private boolean hadEnded() {
        try {
            final LeaseState state = holder.state();
            if (state == null) {
                return false;
            }
            holder = null;
            return state.token() != lease.token();
        } catch (final FencegateException unknown) {
            holder = null;
            return true;
        }
    }

    @Override
    public void onWatching(final long revision) {
        holder = client.offerDescribe(lease.resource());
    }

    @Override
    public void onEvent(final LeaseEvent event) {
        mayHaveEnded |=
                event.kind() != LeaseEventKind.RENEWED && event.resource().equals(lease.resource());
    }

    @Override
    public void onGap() {
        // A new subscription follows.
    }

    @Override
    public void onRefused(final LeaseVerdict verdict) {
        // Holding a lease does not need the right to watch. The next regular renewal finds the end.
    }

    @Override
    public void close() {
        watch.close();
    }
}
