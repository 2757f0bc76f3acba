package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.lock.LockSlot;
import io.fencegate.client.connection.engine.lock.Waiter;
import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.link.Server;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A {@link LeaseTenure} whose renewals stop when it is delivered. It then expires unless its holder extends it. A
 * scheduled job's lease also outlives the connection.
 */
final class UnrenewedTenure extends LeaseTenure {
    private boolean isDelivered;

    /** Once delivered, the lease is confirmed until this time. */
    private long expiryNs;

    /** Completes when the extension in flight has ended, with whether it was confirmed. Null if there is none. */
    private CompletableFuture<Boolean> extension;

    UnrenewedTenure(final ClientLoop loop, final LockSlot slot, final Waiter waiter) {
        super(loop, slot, waiter);
    }

    @Override
    void onDelivered() {
        super.onDelivered();
        isDelivered = true;
        expiryNs = lease().confirmedUntilNs();
        lease().stop();
    }

    @Override
    protected boolean pollHeld(final long nowNs) {
        if (slot.hasPassed(expiryNs, nowNs)) {
            onUnconfirmed();
        }
        return super.pollHeld(nowNs);
    }

    @Override
    public synchronized void extend(final Duration ttl) {
        final CompletableFuture<Boolean> result = new CompletableFuture<>();
        loop.update(() -> {
            checkHeld();
            final long nowNs = System.nanoTime();
            final long ttlMs = Math.max(LockRequest.TTL_MIN_MS, LockRequest.ceilMs(ttl.toNanos()));
            lease().extend(ttlMs, TimeUnit.NANOSECONDS.toMillis(expiryNs - nowNs), nowNs);
            extension = result;
            wake();
        });
        if (!Futures.await(result, loop.timeoutNs())) {
            loop.update(this::stopRenewing);
        }
        checkHeld();
        if (!result.getNow(false)) {
            throw loop.timedOut(Server.SEQUENCER, slot.name());
        }
    }

    @Override
    public void holdAtLeast(final Duration minimum) {
        final long endNs = System.nanoTime() + minimum.toNanos();
        final boolean isCovered = loop.locked(() -> {
            checkHeld();
            return expiryNs - endNs >= 0;
        });
        if (!isCovered) {
            extend(minimum);
        }
        loop.update(() -> {
            checkHeld();
            leaseRelease().extendMinimum(endNs);
        });
    }

    @Override
    void onRenewalConfirmed() {
        super.onRenewalConfirmed();
        if (isDelivered) {
            expiryNs += Math.max(0, lease().confirmedUntilNs() - expiryNs);
            lease().stop();
            endExtension(true);
        }
    }

    @Override
    void onRenewalUnconfirmed() {
        if (!isDelivered) {
            super.onRenewalUnconfirmed();
        }
    }

    @Override
    void onLeaseLost() {
        expiryNs = System.nanoTime();
        super.onLeaseLost();
    }

    @Override
    protected void stopRenewing() {
        super.stopRenewing();
        endExtension(false);
    }

    private void endExtension(final boolean isConfirmed) {
        if (extension != null) {
            extension.complete(isConfirmed);
            extension = null;
            wake();
        }
    }

    /** A job may have lost its lock, but no other run may start before it unlocks or its time is up. */
    @Override
    boolean isReleaseHeldBack(final long nowNs) {
        return isJobRunning() && !slot.hasPassed(expiryNs, nowNs);
    }

    /** Whether a job has not unlocked, and its lease may still run. */
    private boolean isJobRunning() {
        return waiter.request.isJob() && isDelivered && holdCount() > 0 && expiryNs - System.nanoTime() > 0;
    }

    @Override
    long leftMaxNs(final long nowNs) {
        final long ttlNs = super.leftMaxNs(nowNs);
        return isDelivered ? Math.max(ttlNs, expiryNs - nowNs) : ttlNs;
    }

    @Override
    protected boolean isWithinMinimum() {
        return super.isWithinMinimum() || isJobRunning();
    }

    @Override
    protected boolean outlivesClose() {
        return super.outlivesClose() || isJobRunning() && !isLost() || waiter.request.isJob() && isOnlyRetained();
    }

    @Override
    protected Activity activity() {
        return extension == null ? super.activity() : Activity.BUSY;
    }

    @Override
    protected boolean isConfirmed() {
        return isDelivered ? hasMachine() && expiryNs - System.nanoTime() > 0 : super.isConfirmed();
    }

    @Override
    protected LossReason unconfirmedReason() {
        return isDelivered ? LossReason.TTL_PASSED : super.unconfirmedReason();
    }
}
