package io.fencegate.app.lock;

import io.fencegate.app.cli.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.LeaseListener;
import io.fencegate.client.session.lease.LeaseLoss;
import java.util.concurrent.TimeUnit;

/**
 * A lease that is kept, and what has become of it.
 *
 * <p>The command's thread.
 */
final class KeptLease implements LeaseListener {
    private final Terminal terminal;
    private final LeaseKeeper keeper;
    private LeaseLoss loss;
    private long deadlineNs = System.nanoTime();
    private boolean isRenewed;
    private boolean isUnconfirmed;

    /** Keeps a lease from now on. */
    KeptLease(final FencegateClient client, final Lease lease, final Terminal terminal) {
        this.terminal = terminal;
        this.keeper = client.keep(lease, this);
    }

    @Override
    public void onRenewed(final Lease lease) {
        final long nowNs = System.nanoTime();
        final long ttlLeftNs = lease.firstSentNs()
                + TimeUnit.MILLISECONDS.toNanos(lease.grant().ttlMs())
                - nowNs;
        deadlineNs = nowNs + Math.min(ttlLeftNs, TimeUnit.MILLISECONDS.toNanos(lease.remainingMs()));
        isRenewed = true;
        isUnconfirmed = false;
    }

    @Override
    public void onDanger(final Lease lease, final long remainingNs) {
        // Whoever waits for the terminal does not renew the lease.
        terminal.sayAside("the lease may expire soon: resource=" + lease.resource() + " remainingMs="
                + TimeUnit.NANOSECONDS.toMillis(remainingNs)
                + "; the sequencer has not confirmed the renewal, retrying");
    }

    @Override
    public void onUnconfirmed(final Lease lease) {
        isUnconfirmed = true;
    }

    @Override
    public void onLost(final LeaseLoss lost) {
        loss = lost;
    }

    LeaseKeeper keeper() {
        return keeper;
    }

    /** Whether it was renewed since it is kept, and is confirmed still. */
    boolean isFresh() {
        return isRenewed && keeper.isConfirmed();
    }

    /** Whether its whole time to live has gone by without a confirmation. */
    boolean isUnconfirmed() {
        return isUnconfirmed;
    }

    /** Until when it is confirmed, as a time of {@link System#nanoTime}. */
    long deadlineNs() {
        return deadlineNs;
    }

    boolean isLost() {
        return loss != null;
    }

    /** How it was lost. @return null as long as it is not known to be */
    LeaseLoss loss() {
        return loss;
    }
}
