package io.fencegate.client.connection.engine;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.LeaseListener;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.core.grant.Grant;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One holding of a lock under one token. Public methods are thread-safe; the others need the loop's mutex. */
public final class Tenure {
    /** How long a lost lock still excludes local threads once its holder has seen the loss, and so may never unlock. */
    private static final long UNLOCK_GRACE_NS = TimeUnit.SECONDS.toNanos(3);

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Queue<Consumer<? super LockLostException>> lossListeners = new ArrayDeque<>(1);
    private final Queue<Runnable> endListeners = new ArrayDeque<>(1);
    private final ClientLoop loop;
    private final Grant grant;
    private final Holds holds;
    private final Renewal keeper;
    private volatile WritePipeline writes;
    private boolean outlivesClose;
    private boolean isLossSeen;
    private long lossSeenNs;
    private boolean isRenewalOverdue;
    private boolean isDisposed;
    private boolean isLossReported;
    private String lossReason;
    private Throwable lossCause;

    Tenure(final ClientLoop loop, final Lease lease, final Waiter waiter) {
        this.loop = loop;
        this.grant = lease.grant();
        this.holds = new Holds(waiter.thread, waiter.caller);
        this.isRenewalOverdue =
                System.nanoTime() - lease.firstSentNs() > TimeUnit.MILLISECONDS.toNanos(lease.remainingMs()) / 2;
        this.keeper = new LeaseRenewal(loop.client().keep(lease, new Renewals()));
        this.writes =
                loop.hasGateway() ? new WritePipeline(loop, this, loop.client().openAsync(grant)) : null;
    }

    Tenure(final ClientLoop loop, final Grant grant, final Renewal keeper, final Waiter waiter) {
        this.loop = loop;
        this.grant = grant;
        this.holds = new Holds(waiter.thread, waiter.caller);
        this.keeper = keeper;
        this.writes =
                loop.hasGateway() ? new WritePipeline(loop, this, loop.client().openAsync(grant)) : null;
    }

    public Grant grant() {
        return grant;
    }

    public int holdCount() {
        return holds.count();
    }

    public Holds.Hold latestHold() {
        return loop.locked(holds::latest);
    }

    /** Returns an object that a handle must reference until it is closed. */
    public Object pin() {
        return loop.locked(holds::pin);
    }

    /** Throws if this thread could run alongside another hold of the same tenure. */
    public void checkUse(final Holds.Hold hold) {
        if (!holds.isUsable(hold) && !loop.locked(() -> lossReason != null || holds.tryUse(hold))) {
            throw new IllegalStateException(sharedHoldsMessage());
        }
    }

    public WritePipeline writes() {
        loop.checkGateway();
        final WritePipeline current = writes;
        if (current == null) {
            throw lostException();
        }
        return current;
    }

    public boolean isHeld() {
        return loop.locked(() -> {
            // Checked here too, since after a pause this thread may run before the loop does.
            if (loop.isDamaged()) {
                lose(ClientLoop.DAMAGED, null);
            } else if (!keeper.isConfirmed()) {
                onUnconfirmed();
            }
            return holds.count() > 0 && lossReason == null;
        });
    }

    /** Like {@link #isHeld()}, for a holder that may skip its unlock if the result is false. */
    public boolean isHeldBy(final Holds.Hold hold) {
        return loop.locked(() -> {
            final boolean isHeld = isHeld();
            if (lossReason != null && holds.isUser(hold)) {
                onLossSeen();
            }
            return isHeld;
        });
    }

    public void checkHeld() {
        if (!isHeld()) {
            checkNotLost();
            throw new IllegalStateException("The lock " + grant.resource() + " has been released.");
        }
    }

    public void checkNotLost() {
        final LockLostException loss = loss();
        if (loss != null) {
            throw loss;
        }
    }

    /** Returns why the lock was lost, or null if it was not. */
    public LockLostException loss() {
        return loop.locked(() -> isHeld() || lossReason == null ? null : lostException());
    }

    public boolean isLostByClose() {
        return loop.locked(() -> ClientLoop.CLOSED.equals(lossReason));
    }

    /** Sets whether a closing connection keeps the lease for a leader that is stopping. Returns the previous value. */
    public boolean setOutlivesClose(final boolean value) {
        return loop.locked(() -> {
            final boolean previous = outlivesClose;
            outlivesClose = value;
            return previous;
        });
    }

    /** Runs an action in the background when the tenure is lost or released. */
    public void onEnded(final Runnable action) {
        loop.update(() -> {
            endListeners.add(action);
            if (lossReason != null || isDisposed) {
                notifyEnded();
            }
        });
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

    /** Gives up the latest hold. */
    public void release() {
        release(latestHold());
    }

    /** Gives up one hold. The last one waits for pending writes and the release, unless the lock was lost. */
    public void release(final Holds.Hold hold) {
        final boolean mustWait = loop.locked(() -> drop(hold));
        loop.wake();
        if (mustWait) {
            if (writes != null) {
                writes.awaitPending();
            }
            if (!Futures.await(released, loop.timeoutNs())) {
                loop.log()
                        .warn(
                                ClientLog.Topic.GIVE_UP,
                                "A release was not confirmed in time, and continues in the background: resource="
                                        + grant.resource());
            }
        }
    }

    /** Gives up a hold without waiting, and returns whether that ends a tenure that was not lost. */
    boolean drop(final Holds.Hold hold) {
        if (holds.count() == 0) {
            return false;
        }
        if (holds.remove(hold)) {
            loop.log().post(System.Logger.Level.WARNING, ClientLog.Topic.MISUSE, sharedHoldsMessage());
        }
        return holds.count() == 0 && lossReason == null;
    }

    private String sharedHoldsMessage() {
        return "Reentrant holds of one lock are in use on different threads, and do not exclude each other: resource="
                + grant.resource() + " acquiredBy=" + holds.owner().getName().replaceAll("\\p{Cc}", "?")
                + ". To hand a lock to another thread, acquire it with FencegateConnection.mutex(name).";
    }

    /** The thread that may reenter and unlock, or null. */
    Thread owner() {
        return holds.owner();
    }

    void reenter() {
        checkHeld();
        holds.add();
    }

    boolean outlivesClose() {
        return outlivesClose && holds.count() > 0 && lossReason == null;
    }

    /** Whether the lock is lost and its holder has seen that. */
    boolean isLossSeen() {
        return isLossSeen;
    }

    /** Whether the holder has seen the loss, and has had the time to unlock. */
    boolean isUnlockOverdue(final long nowNs) {
        return isLossSeen && nowNs - lossSeenNs > UNLOCK_GRACE_NS;
    }

    /** Ends the tenure if nobody is left who could unlock it. */
    void endIfAbandoned() {
        if (holds.isAbandoned()) {
            lose(
                    owner() == null
                            ? "its HeldLock was garbage collected without being closed"
                            : "its thread ended without unlocking it",
                    null);
            holds.clear();
        }
    }

    /** Frees the write buffers of a lost tenure that is kept only for a late unlock. */
    void dropWrites() {
        writes = null;
    }

    private void onLossSeen() {
        if (!isLossSeen) {
            isLossSeen = true;
            lossSeenNs = System.nanoTime();
        }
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

    /** Gives the lock to a waiter if the fence is raised and the lease is not about to run out. */
    boolean tryBegin(final Waiter waiter) {
        if (!isOpen() || !keeper.isConfirmed() || isRenewalOverdue) {
            return false;
        }
        holds.add();
        if (!waiter.result.complete(this)) {
            holds.clear();
        }
        return true;
    }

    boolean work(final long nowNs) {
        return writes != null && writes.work(nowNs);
    }

    boolean isOver() {
        return (holds.count() == 0 || lossReason != null) && !isWriting();
    }

    boolean isWriting() {
        return writes != null && !writes.isIdle();
    }

    /** Like {@link #dispose()}, it resumes where a full heap interrupted an earlier call. */
    void lose(final String reason, final Throwable cause) {
        if (holds.count() > 0 && lossReason == null) {
            lossReason = reason;
            lossCause = cause;
        }
        if (lossReason == null || isLossReported) {
            return;
        }
        if (owner() == null) {
            onLossSeen();
        }
        keeper.stop();
        while (!lossListeners.isEmpty()) {
            notifyLost(lossListeners.peek());
            lossListeners.remove();
        }
        notifyEnded();
        if (!lossReason.equals(ClientLoop.CLOSED)) {
            loop.log()
                    .post(
                            System.Logger.Level.WARNING,
                            ClientLog.Topic.LOST_LOCK,
                            lostException().getMessage());
        }
        isLossReported = true;
    }

    void dispose() {
        if (!isDisposed) {
            notifyEnded();
            keeper.stop();
            if (writes != null) {
                writes.close();
            }
            isDisposed = true;
        }
    }

    private void notifyEnded() {
        while (!endListeners.isEmpty()) {
            loop.callbacks().execute(endListeners.peek());
            endListeners.remove();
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
