package io.fencegate.client.lease;

import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.KeeperNews;
import io.fencegate.client.session.lease.LeaseLoss;

/**
 * Renews a lease, but only while its client is polled or inside a blocking call. There is no background renewal: if the
 * thread does other work for longer than the time left, the lease expires.
 *
 * <p>The first renewal is due immediately and later ones every third of the TTL, until the keeper is closed or the
 * lease is lost. A lost lease is never reacquired. Other calls can run meanwhile:
 *
 * <pre>{@code
 * Lease lease = client.acquire("orders", Duration.ofSeconds(20), Duration.ZERO);
 * try (LeaseKeeper keeper = client.keep(lease, listener)) {
 *     PendingLease next = client.offerAcquire("invoices", Duration.ofSeconds(20), Duration.ofSeconds(5));
 *     while (keeper.isKeeping() && !next.isDone()) {
 *         idleStrategy.idle(client.poll());
 *     }
 *     out.println("kept=" + keeper.lease().resource() + " acquired=" + next.lease().resource());
 * }
 * }</pre>
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class LeaseKeeper implements LeaseTask, AutoCloseable {
    private final LeaseHandles handles;
    private final LeaseMachine machine;

    /** Null for a keeper of the library, which polls it. */
    private final LeaseListener listener;

    /** Whether the listener implements {@link LeaseListener#onRenewed}, whose argument has to be allocated. */
    private final boolean reportsRenewals;

    /** Null from a renewal until somebody asks for it. */
    private Lease lease;

    LeaseKeeper(final LeaseHandles handles, final Lease lease, final LeaseListener listener) {
        this.handles = handles;
        this.lease = lease;
        this.listener = listener;
        this.reportsRenewals = listener != null && implementsOnRenewed(listener);
        this.machine = new LeaseMachine(handles.engine(), lease.resource(), new Events());
        machine.keepShared(lease.grant(), lease.remainingMs(), lease.firstSentNs(), System.nanoTime());
    }

    private static boolean implementsOnRenewed(final LeaseListener listener) {
        try {
            return listener.getClass().getMethod("onRenewed", Lease.class).getDeclaringClass() != LeaseListener.class;
        } catch (final NoSuchMethodException renamedByObfuscator) {
            return true;
        }
    }

    /**
     * Internal: whether this operation has ended.
     *
     * @hidden
     */
    @Override
    public boolean isOver() {
        return !machine.isBusy();
    }

    /** {@return the lease as last confirmed, with the newest seal} */
    public Lease lease() {
        if (lease == null) {
            lease = new Lease(machine.grant(), machine.remainingMs(), machine.firstSentNs());
        }
        return lease;
    }

    /** {@return true until this keeper is closed or learns that the lease is lost} */
    public boolean isKeeping() {
        return !isOver();
    }

    /**
     * Checks by the local clock whether the lease is known to be held.
     *
     * @return false if the last confirmation has run out, this keeper is closed, or its client has started to release
     *     or revoke the lease
     */
    public boolean isConfirmed() {
        return machine.isConfirmed(System.nanoTime());
    }

    /** {@return how the lease was lost, or null if no loss is known} */
    public LeaseLoss loss() {
        return machine.loss();
    }

    /**
     * Stops renewing and starts to release the lease, without blocking.
     *
     * @return the pending release
     * @throws IllegalStateException if too many releases are in progress; renewal continues
     */
    public PendingRelease release() {
        final boolean isOutermost = handles.thread().enter();
        try {
            final PendingRelease release = handles.offerRelease(machine.grant());
            machine.stop();
            return release;
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    /** Stops renewals and callbacks. The lease is not released, and runs until it expires. */
    @Override
    public void close() {
        final boolean isOutermost = handles.thread().enter();
        try {
            machine.stop();
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    /** Passes the machine's events to the application's listener. */
    private final class Events implements LeaseMachine.Listener {
        @Override
        public void onProgress() {
            lease = null;
            handles.onRenewed(machine.grant());
        }

        @Override
        public void onKeeperEvent(final KeeperNews event) {
            if (listener == null || event == KeeperNews.RENEWED && !reportsRenewals) {
                return;
            }
            handles.callListener(() -> {
                switch (event) {
                    case RENEWED -> listener.onRenewed(lease());
                    case DANGER -> listener.onDanger(lease(), machine.confirmedNs());
                    case UNCONFIRMED -> listener.onUnconfirmed(lease());
                    case LOST -> listener.onLost(machine.loss());
                    default -> throw new IllegalStateException("event=" + event);
                }
            });
        }
    }
}
