package io.fencegate.app.lock;

import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.LeaseListener;
import io.fencegate.client.session.lease.LeaseLoss;
import java.util.concurrent.TimeUnit;

/**
 * Renews a lease with a {@link LeaseKeeper}, and tracks whether it is confirmed or lost.
 *
 * <p>Runs on the main thread.
 */
final class KeptLease implements LeaseListener {
    private final FencegateClient client;
    private final Terminal terminal;
    private LeaseKeeper keeper;
    private LeaseLoss loss;
    private long deadlineNs = System.nanoTime();
    private boolean isRenewed;

    /** Starts renewing the lease. */
    KeptLease(final FencegateClient client, final Lease lease, final Terminal terminal) {
        this.client = client;
        this.terminal = terminal;
        this.keeper = client.keep(lease, this);
    }

    /** Starts a renewal before it is due, without blocking. */
    void renewNow() {
        if (!isLost()) {
            // A keeper's first renewal is due at once.
            keeper.close();
            keeper = client.keep(keeper.lease(), this);
        }
    }

    @Override
    public void onRenewed(final Lease lease) {
        final long nowNs = System.nanoTime();
        final long ttlLeftNs = lease.firstSentNs()
                + TimeUnit.MILLISECONDS.toNanos(lease.grant().ttlMs())
                - nowNs;
        deadlineNs = nowNs + Math.min(ttlLeftNs, TimeUnit.MILLISECONDS.toNanos(lease.remainingMs()));
        isRenewed = true;
    }

    @Override
    public void onDanger(final Lease lease, final long remainingNs) {
        // Blocking on the terminal would delay the renewal.
        terminal.printNoticeAsync("the lease may expire soon: resource=" + lease.resource() + " remainingMs="
                + TimeUnit.NANOSECONDS.toMillis(remainingNs)
                + "; the sequencer has not confirmed the renewal, retrying");
    }

    @Override
    public void onUnconfirmed(final Lease lease) {
        // The program has been stopped before the deadline.
    }

    @Override
    public void onLost(final LeaseLoss lost) {
        loss = lost;
    }

    /** Records a loss that a call outside the keeper has found. */
    void onLost(final LeaseLostException lost) {
        loss = new LeaseLoss(
                keeper.lease().resource(), lost.ourToken(), lost.end(), lost.currentToken(), lost.currentHolder());
    }

    LeaseKeeper keeper() {
        return keeper;
    }

    /** Returns whether the keeper has renewed the lease at least once, and it is still confirmed. */
    boolean isFresh() {
        return isRenewed && keeper.isConfirmed();
    }

    /** Returns the {@link System#nanoTime} until which the lease is confirmed. */
    long deadlineNs() {
        return deadlineNs;
    }

    boolean isLost() {
        return loss != null;
    }

    /** Returns how the lease was lost, or null if no loss is known. */
    LeaseLoss loss() {
        return loss;
    }
}
