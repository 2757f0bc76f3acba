package io.fencegate.client.lease;

import io.fencegate.client.session.lease.KeeperNews;
import io.fencegate.client.session.lease.KeeperSession;
import io.fencegate.client.session.lease.LeaseCommand;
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
    private final LeaseEngine engine;
    private final KeeperSession session;
    private final LeaseListener listener;
    private Lease lease;
    private boolean isClosed;

    LeaseKeeper(final LeaseEngine engine, final Lease lease, final LeaseListener listener) {
        this.engine = engine;
        this.lease = lease;
        this.listener = listener;
        this.session = new KeeperSession(
                lease.grant(), lease.remainingMs(), lease.firstSentNs(), System.nanoTime(), engine.jitter());
    }

    /** Internal: called by the client in each duty cycle. */
    @Override
    public int work(final long realNs, final long nowNs) {
        int workCount = 0;
        final LeaseCommand renew = isClosed ? null : session.next(realNs, engine.requestIds());
        if (renew != null) {
            engine.beginEndless(renew, session.attemptNs());
            workCount++;
        }
        if (session.firstSentNs() != lease.firstSentNs()) {
            lease = new Lease(session.grant(), session.remainingMs(), session.firstSentNs());
            engine.onRenewed(lease.grant());
        }
        KeeperNews news = isClosed ? KeeperNews.NONE : session.news(realNs);
        while (news != KeeperNews.NONE) {
            final KeeperNews next = news;
            engine.tell(() -> tell(next, realNs));
            workCount++;
            news = isClosed ? KeeperNews.NONE : session.news(realNs);
        }
        if (session.loss() != null) {
            stop();
        }
        return workCount;
    }

    void observe(final LeaseCommand command, final long realNs) {
        session.observe(command, realNs);
    }

    private void tell(final KeeperNews news, final long realNs) {
        switch (news) {
            case RENEWED -> listener.onRenewed(lease);
            case DANGER -> listener.onDanger(lease, session.leftNs(realNs));
            case UNCONFIRMED -> listener.onUnconfirmed(lease);
            case LOST -> listener.onLost(session.loss());
            default -> throw new IllegalStateException("news=" + news);
        }
    }

    /** Internal: whether the client can stop polling this task. */
    @Override
    public boolean isOver() {
        return isClosed || session.loss() != null;
    }

    /** {@return the lease as last confirmed, with the newest seal} */
    public Lease lease() {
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
        return !isClosed && session.isConfirmed(System.nanoTime());
    }

    /** {@return how the lease was lost, or null if no loss is known} */
    public LeaseLoss loss() {
        return session.loss();
    }

    /**
     * Stops renewing and starts to release the lease, without blocking.
     *
     * @return the pending release
     * @throws IllegalStateException if too many releases are in progress; renewal continues
     */
    public PendingRelease release() {
        final boolean isOutermost = engine.thread().enter();
        try {
            final PendingRelease release = LeaseCalls.offerRelease(engine, lease.grant());
            stop();
            return release;
        } finally {
            engine.thread().exit(isOutermost);
        }
    }

    /** Stops renewals and callbacks. The lease is not released, and runs until it expires. */
    @Override
    public void close() {
        final boolean isOutermost = engine.thread().enter();
        try {
            stop();
        } finally {
            engine.thread().exit(isOutermost);
        }
    }

    private void stop() {
        isClosed = true;
        if (session.renewal() != null) {
            engine.session().forget(session.renewal());
        }
    }
}
