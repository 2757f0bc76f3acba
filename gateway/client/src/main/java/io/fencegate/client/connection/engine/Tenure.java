package io.fencegate.client.connection.engine;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.LeaseListener;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.core.grant.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One holding of a lock under one token. Public methods are thread-safe; the others need the loop's mutex. */
public final class Tenure {
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<Consumer<? super LockLostException>> lossListeners = new ArrayList<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final ClientLoop loop;
    private final Grant grant;
    private final Thread owner;
    private final Renewal keeper;
    private final WritePipeline writes;
    private volatile int holdCount;
    private boolean isRenewalOverdue;
    private boolean isDisposed;
    private String lossReason;
    private Throwable lossCause;

    Tenure(final ClientLoop loop, final Lease lease, final Thread owner) {
        this.loop = loop;
        this.grant = lease.grant();
        this.owner = owner;
        this.isRenewalOverdue =
                System.nanoTime() - lease.firstSentNs() > TimeUnit.MILLISECONDS.toNanos(lease.remainingMs()) / 2;
        this.keeper = new LeaseRenewal(loop.client().keep(lease, new Renewals()));
        this.writes =
                loop.hasGateway() ? new WritePipeline(loop, this, loop.client().openAsync(grant)) : null;
    }

    Tenure(final ClientLoop loop, final Grant grant, final Renewal keeper, final Thread owner) {
        this.loop = loop;
        this.grant = grant;
        this.owner = owner;
        this.keeper = keeper;
        this.writes =
                loop.hasGateway() ? new WritePipeline(loop, this, loop.client().openAsync(grant)) : null;
    }

    public Grant grant() {
        return grant;
    }

    public int holdCount() {
        return holdCount;
    }

    public WritePipeline writes() {
        loop.checkGateway();
        return writes;
    }

    public boolean isHeld() {
        return loop.locked(() -> {
            // Checked here too, since after a pause this thread may run before the loop does.
            if (!keeper.isConfirmed()) {
                onUnconfirmed();
            }
            return holdCount > 0 && lossReason == null;
        });
    }

    public void checkHeld() {
        if (!isHeld()) {
            checkNotLost();
            throw new IllegalStateException("The lock " + grant.resource() + " has been released.");
        }
    }

    public void checkNotLost() {
        if (!isHeld() && loop.locked(() -> lossReason != null)) {
            throw lostException();
        }
    }

    /** Runs an action in the background when the tenure is lost or released. */
    public void onEnded(final Runnable action) {
        ended.thenRunAsync(action, loop.callbacks()::execute);
    }

    public void onLost(final Consumer<? super LockLostException> listener) {
        loop.update(() -> {
            if (lossReason != null) {
                notifyLost(listener);
            } else {
                lossListeners.add(listener);
            }
        });
    }

    /** Gives up one hold. The last one waits for pending writes and the release, unless the lock was lost. */
    public void release() {
        final boolean mustWait = loop.locked(() -> holdCount > 0 && --holdCount == 0 && lossReason == null);
        loop.wake();
        if (mustWait) {
            if (writes != null) {
                writes.awaitPending();
            }
            if (!ClientLoop.await(released, loop.timeoutNs())) {
                loop.log()
                        .warn(
                                ClientLog.Topic.GIVE_UP,
                                "A release was not confirmed in time, and continues in the background: resource="
                                        + grant.resource());
            }
        }
    }

    Thread owner() {
        return owner;
    }

    void reenter() {
        checkHeld();
        holdCount = Math.incrementExact(holdCount);
    }

    boolean isKept() {
        return keeper.isKeeping();
    }

    boolean isOpen() {
        return writes == null || writes.isOpen();
    }

    FencegateException stopCause() {
        return writes == null ? null : writes.stopCause();
    }

    /** Takes the first hold if the fence is raised and the lease is not about to run out. */
    boolean tryBegin() {
        if (isOpen() && keeper.isConfirmed() && !isRenewalOverdue) {
            holdCount = 1;
        }
        return holdCount > 0;
    }

    boolean work(final long nowNs) {
        return writes != null && writes.work(nowNs);
    }

    boolean isOver() {
        return (holdCount == 0 || lossReason != null) && !isWriting();
    }

    boolean isWriting() {
        return writes != null && !writes.isIdle();
    }

    void lose(final String reason, final Throwable cause) {
        if (holdCount > 0 && lossReason == null) {
            lossReason = reason;
            lossCause = cause;
            keeper.stop();
            lossListeners.forEach(this::notifyLost);
            lossListeners.clear();
            ended.complete(null);
            if (!reason.equals(ClientLoop.CLOSED)) {
                loop.log().post(System.Logger.Level.WARNING, ClientLog.Topic.LOST_LOCK, lostException().getMessage());
            }
        }
    }

    void dispose() {
        if (!isDisposed) {
            isDisposed = true;
            ended.complete(null);
            keeper.stop();
            if (writes != null) {
                writes.close();
            }
        }
    }

    void onReleased() {
        released.complete(null);
    }

    private void onUnconfirmed() {
        lose(keeper.lossReason(), null);
    }

    private void notifyLost(final Consumer<? super LockLostException> listener) {
        final LockLostException loss = lostException();
        loop.callbacks().execute(() -> listener.accept(loss));
    }

    private LockLostException lostException() {
        return new LockLostException(grant.resource(), grant.token(), lossReason, lossCause);
    }

    /** Receives the keeper's events. */
    private final class Renewals implements LeaseListener {
        @Override
        public void onRenewed(final Lease lease) {
            isRenewalOverdue = false;
        }

        @Override
        public void onDanger(final Lease lease, final long remainingNs) {
            isRenewalOverdue = true;
        }

        @Override
        public void onUnconfirmed(final Lease lease) {
            Tenure.this.onUnconfirmed();
        }

        @Override
        public void onLost(final LeaseLoss loss) {
            lose("its lease expired or was revoked", new LeaseLostException(loss));
        }
    }

    private record LeaseRenewal(LeaseKeeper keeper) implements Renewal {
        @Override
        public boolean isKeeping() {
            return keeper.isKeeping();
        }

        @Override
        public boolean isConfirmed() {
            return keeper.isConfirmed();
        }

        @Override
        public String lossReason() {
            return "the sequencer confirmed no renewal within the TTL";
        }

        @Override
        public void stop() {
            keeper.close();
        }
    }
}
