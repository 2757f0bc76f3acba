package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.LastRecord;
import io.fencegate.client.connection.engine.callback.ClientLog;
import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.future.WriteFailures;
import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.link.Server;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One holding of a lock under one token, from the request for it to its release. A subclass acquires and releases the
 * lock at its source. This class manages the holds, the writer and the reporting of a loss.
 *
 * <pre>
 *   ACQUIRING ---&gt; OPENING ---&gt; HELD ---&gt; RELEASING ---&gt; DONE
 * </pre>
 *
 * <p>A waiter that leaves skips to the release. A loss is not a state: it ends {@link State#HELD} as the last unlock
 * does, and its {@link LossReason} stays for the holder to see.
 *
 * <p>Public methods are thread-safe; the others need the loop's mutex.
 */
public abstract class Tenure {
    /** Each state has a method, which runs it once and returns whether there was progress. */
    protected enum State {
        /** The lock is requested at its source. */
        ACQUIRING,

        /** The lock is granted, and the gateway raises its fence. */
        OPENING,

        /** The waiter has got the lock. */
        HELD,

        /** The lock is being given back. */
        RELEASING,

        /** Nothing can be left of the lock. If the waiter has no result, it gets another tenure. */
        DONE
    }

    /** How long a lost lock still excludes local threads once its holder has seen the loss, and so may never unlock. */
    private static final long UNLOCK_GRACE_NS = TimeUnit.SECONDS.toNanos(3);

    // These are linked in advance, because they also run when the heap is full.
    private static final Function<Tenure, Boolean> DROP_LATEST = tenure -> tenure.drop(tenure.holds.latest());
    private static final Function<Tenure, Boolean> DROP_UNUSED = Tenure::dropUnused;

    protected final ClientLoop loop;
    protected final LockSlot slot;
    protected final Waiter waiter;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Holds holds;
    private State state = State.ACQUIRING;
    private Grant grant;
    private volatile LockWriter writes;

    /** Null until the first. They outlast the writer, because the holder may unlock long after a loss. */
    private volatile WriteFailures failures;

    // Each is null until it gets its first listener.
    private Queue<Consumer<? super LockLostException>> lossListeners;
    private Queue<Runnable> endListeners;

    /** Whether a thread other than its acquirer has used the set that it belongs to. */
    private volatile boolean isHandedOver;

    private long openedNs;
    private long lossSeenNs;
    private long settledMark;
    private boolean isReleasedInBackground;
    private boolean outlivesClose;
    private boolean isLossSeen;
    private boolean isDisposed;
    private boolean isLossReported;

    /** Null unless the lock is lost. */
    private LossReason lossReason;

    private long successorToken;
    private Throwable lossCause;

    protected Tenure(final ClientLoop loop, final LockSlot slot, final Waiter waiter) {
        this.loop = loop;
        this.slot = slot;
        this.waiter = waiter;
        this.holds = new Holds(waiter.owner(), waiter.caller);
    }

    final boolean work(final long nowNs) {
        boolean hasProgress = writes != null && writes.work(nowNs);
        while (poll(nowNs)) {
            hasProgress = true;
        }
        return hasProgress;
    }

    private boolean poll(final long nowNs) {
        return switch (state) {
            case ACQUIRING -> pollAcquire(nowNs);
            case OPENING -> pollOpen(nowNs);
            case HELD -> pollHeld(nowNs);
            case RELEASING -> pollRelease(nowNs);
            case DONE -> pollDone();
        };
    }

    protected abstract boolean pollAcquire(long nowNs);

    protected abstract boolean pollOpen(long nowNs);

    protected boolean pollHeld(final long nowNs) {
        return (!holds.needsLease() || isLost()) && !isWriting() && moveTo(State.RELEASING);
    }

    protected abstract boolean pollRelease(long nowNs);

    private boolean pollDone() {
        endUnlockWait();
        return false;
    }

    protected final State state() {
        return state;
    }

    /** Returns true, since that is progress. */
    protected final boolean moveTo(final State next) {
        state = next;
        return true;
    }

    final boolean isDone() {
        return state == State.DONE;
    }

    /** Whether a release is in flight, so that not even this tenure's own waiter can get the lock from it. */
    protected abstract boolean isReleasing();

    protected Activity activity() {
        return state == State.HELD && !isWriting() ? Activity.RESTING : Activity.BUSY;
    }

    /** Returns the server whose response this tenure is waiting for. */
    protected abstract Server awaitedServer();

    /** Whether the lock is known to be held now. */
    protected abstract boolean isConfirmed();

    /** Returns why the lock counts as lost if it is not confirmed. */
    protected abstract LossReason unconfirmedReason();

    protected abstract void stopRenewing();

    /** The client is being closed or replaced: drops everything that came from it. */
    protected abstract void onClientGone(LossReason reason);

    /** Whether the lock was delivered, and its minimum hold time has not passed. */
    protected boolean isWithinMinimum() {
        return false;
    }

    /** Whether only a release in the background is left, which the next waiter's acquire need not wait for. */
    protected boolean mayOverlap(final Waiter next) {
        return false;
    }

    /** Lets the release go ahead at once, because the application never got the lock. */
    protected void cancelMinimum() {}

    /** Makes a lease without renewal last at least this long from now, and waits for the sequencer to confirm that. */
    public void extend(final Duration ttl) {
        throw notExtensible();
    }

    /** Makes a lease without renewal last at least this long from now, even if it is released earlier. */
    public void holdAtLeast(final Duration minimum) {
        throw notExtensible();
    }

    private IllegalStateException notExtensible() {
        return new IllegalStateException("The lock " + grant.resource()
                + " is renewed in the background. To extend it yourself, acquire it with"
                + " mutex(name).withoutRenewal().");
    }

    public Grant grant() {
        return grant;
    }

    public int holdCount() {
        return holds.count();
    }

    public Holds.Hold latestHold() {
        return loop.locked(holds, Holds::latest);
    }

    /** Returns an object that a handle must reference until it is closed. */
    public Object pin() {
        return loop.locked(holds, Holds::pin);
    }

    /** Throws if this thread could run alongside another hold of the same tenure. */
    public void checkUse(final Holds.Hold hold) {
        if (!holds.isUsable(hold) && !loop.locked(() -> isLost() || holds.tryUse(hold))) {
            throw new IllegalStateException(sharedHoldsMessage());
        }
    }

    public LockWriter writes() {
        loop.checkGateway();
        final LockWriter current = writes;
        if (current == null) {
            loop.update(this::onLossThrown);
            throw lostException();
        }
        return current;
    }

    public boolean isHeld() {
        return loop.locked(this, Tenure::checkConfirmation);
    }

    /** Checked by the holder too, since after a pause its thread may run before the loop does. */
    private boolean checkConfirmation() {
        if (loop.isDamaged()) {
            lose(LossReason.OUT_OF_MEMORY, null);
        } else if (!isConfirmed()) {
            onUnconfirmed();
        }
        return holds.count() > 0 && !isLost();
    }

    /** Like {@link #isHeld()}, for a holder that may skip its unlock if the result is false. */
    public boolean isHeldBy(final Holds.Hold hold) {
        return loop.locked(() -> {
            final boolean isHeld = isHeld();
            if (isLost() && holds.isUser(hold)) {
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
            loop.update(this::onLossThrown);
            throw loss;
        }
    }

    /** Returns why the lock was lost, or null if it was not. */
    public LockLostException loss() {
        return loop.locked(() -> isHeld() || !isLost() ? null : lostException());
    }

    /** Like {@link #loss()}, but includes a loss that only the release has shown. */
    public LockLostException lossAfterRelease() {
        return loss();
    }

    public boolean isLostByClose() {
        return loop.locked(() -> lossReason == LossReason.CLOSED);
    }

    /** Sets whether a closing connection keeps the lease for a leader that is stopping. Returns the previous value. */
    public boolean setOutlivesClose(final boolean value) {
        return loop.locked(() -> {
            final boolean previous = outlivesClose;
            outlivesClose = value;
            wake();
            return previous;
        });
    }

    /** Runs an action in the background when the tenure is lost or released. */
    public void onEnded(final Runnable action) {
        loop.update(() -> {
            endListeners = with(endListeners, action);
            if (isLost() || isDisposed) {
                notifyEnded();
            }
        });
    }

    public void onLost(final Consumer<? super LockLostException> listener) {
        loop.update(() -> {
            if (isLost()) {
                notifyLost(listener);
            } else {
                lossListeners = with(lossListeners, listener);
            }
        });
    }

    /** Gives up a hold as {@link #release} does. The last one then throws a write's failure that is still unseen. */
    public void close(final Holds.Hold hold) {
        release(hold);
        throwIfReleasedWithFailure();
    }

    /** Like {@link #close}, but does not wait for the sequencer. */
    public void closeInBackground(final Holds.Hold hold) {
        slot.backgroundRelease().start(this, hold);
        throwIfReleasedWithFailure();
    }

    /** Like {@link #drop}. The next acquire of this name may overlap the release. */
    boolean dropInBackground(final Holds.Hold hold) {
        final boolean wasLast = drop(hold);
        isReleasedInBackground = wasLast;
        return wasLast;
    }

    protected final boolean isReleasedInBackground() {
        return isReleasedInBackground;
    }

    /** Once the last hold is given up, throws a write's failure that the application has not seen. */
    public void throwIfReleasedWithFailure() {
        if (holds.count() == 0) {
            throwUnseenFailure();
        }
    }

    /** Throws the unseen failure of a lock that this thread has acquired, and has lost without unlocking it. */
    void throwUnseenFailureOfOwn() {
        if (waiter.caller == Thread.currentThread() && holds.count() > 0 && loop.locked(this::isLost)) {
            throwUnseenFailure();
        }
    }

    private void throwUnseenFailure() {
        final LockWriter current = writes;
        if (isLost() && current != null && loop.locked(current, LockWriter::hasUnhandled)) {
            current.awaitPending();
        }
        final FencegateException failure = hasFailures() ? loop.locked(failures, WriteFailures::takeUnseen) : null;
        if (failure != null) {
            failure.fillInStackTrace();
            throw failure;
        }
    }

    boolean hasFailures() {
        return failures != null;
    }

    WriteFailures failures() {
        if (failures == null) {
            failures = new WriteFailures();
        }
        return failures;
    }

    void onLossThrown() {
        if (hasFailures()) {
            failures.onLossThrown();
        }
    }

    /** The holder of a lost lock may never unlock it, so that no call could throw the failure. */
    private void warnOfUnseenFailure() {
        final FencegateException failure = isLost() && hasFailures() ? failures.unseen() : null;
        if (failure != null) {
            loop.log()
                    .post(
                            System.Logger.Level.WARNING,
                            ClientLog.Topic.GIVE_UP,
                            "A write under a lost lock has failed, and nothing has handled that yet: "
                                    + failure.getMessage());
        }
    }

    /** Gives up the latest hold. */
    public void release() {
        finishRelease(loop.locked(this, DROP_LATEST), 0);
    }

    /** Gives up the latest hold without waiting or allocating, for a caller that could not be given its handle. */
    public void abandonLatestHold() {
        loop.locked(this, DROP_UNUSED);
        loop.wake();
    }

    /** A lease with another hold or a retainer has been used, and so keeps its minimum hold time. */
    private boolean dropUnused() {
        final boolean wasLast = drop(holds.latest());
        if (wasLast && !holds.needsLease()) {
            cancelMinimum();
        }
        return wasLast;
    }

    /** Gives up one hold. The last one waits for pending writes and the release, unless the lock was lost. */
    public void release(final Holds.Hold hold) {
        finishRelease(startRelease(hold), 0);
    }

    /** The first half of {@link #release(Holds.Hold)}, which does not block. Pass the result to the second. */
    public boolean startRelease(final Holds.Hold hold) {
        return loop.locked(this, hold, Tenure::drop);
    }

    /** The second half. {@code spentNs} counts towards the wait for the sequencer. */
    public void finishRelease(final boolean mustWait, final long spentNs) {
        if (mustWait) {
            awaitWrites();
        }
        awaitReleaseIf(mustWait, spentNs);
    }

    /** Called without the mutex. */
    void awaitWrites() {
        final LockWriter current = writes;
        if (current != null) {
            current.awaitPending();
        }
    }

    /** Keeps the lease beyond its last hold, until {@link #stopRetaining}. Returns false if it is lost or released. */
    public boolean retain(final Thread thread) {
        return loop.locked(() -> {
            final boolean isHeld = isHeld();
            if (isHeld) {
                holds.retain(thread);
            }
            return isHeld;
        });
    }

    /** Undoes one {@link #retain}, and waits for the release if nothing else needs the lease. */
    public void stopRetaining(final Thread thread) {
        final boolean mayHaveEnded = loop.locked(() -> {
            wake();
            return holds.stopRetaining(thread) && !isLost();
        });
        awaitReleaseIf(mayHaveEnded, 0);
    }

    /** Like {@link #isHeld()}, but also true while the lease is only retained. */
    public boolean hasLease() {
        return loop.locked(() -> isHeld() || isOnlyRetained());
    }

    /** Whether the last hold is given up, and a thread retains the lease, which is not known to be lost. */
    protected final boolean isOnlyRetained() {
        return holds.count() == 0 && holds.needsLease() && !isLost();
    }

    /** Gives the lock back to a thread that retains its lease, and so would otherwise wait for itself. */
    final boolean tryResume(final Waiter next, final Thread thread) {
        // A scheduled job that has just run must still find its lock taken.
        if (!isOnlyRetained() || !holds.isRetainedBy(thread) || next.isTry && isWithinMinimum() || !hasLease()) {
            return false;
        }
        holds.restart(next.owner(), next.caller);
        if (!next.complete(this)) {
            holds.clear();
        }
        return true;
    }

    private void awaitReleaseIf(final boolean mayHaveEnded, final long spentNs) {
        if (!mayHaveEnded || holds.needsLease()) {
            loop.wake();
        } else {
            awaitRelease(spentNs);
        }
    }

    /** Waits for the sequencer to confirm the release. Called without the mutex. */
    protected final void awaitRelease(final long spentNs) {
        loop.callers().cycleUntil(released, Long.MAX_VALUE);
        if (!Futures.await(released, Math.max(0, loop.timeoutNs() - spentNs))) {
            loop.log()
                    .warn(
                            ClientLog.Topic.GIVE_UP,
                            "A release was not confirmed in time, and continues in the background: resource="
                                    + grant.resource());
        }
    }

    /** Gives up a hold without waiting, and returns whether it was the last of a tenure that was not lost. */
    boolean drop(final Holds.Hold hold) {
        if (holds.count() == 0) {
            return false;
        }
        wake();
        if (holds.remove(hold)) {
            loop.log().post(System.Logger.Level.WARNING, ClientLog.Topic.MISUSE, sharedHoldsMessage());
        }
        return holds.count() == 0 && !isLost();
    }

    private String sharedHoldsMessage() {
        return "Reentrant holds of one lock are in use on different threads, and do not exclude each other: resource="
                + grant.resource() + " acquiredBy=" + holds.owner().getName().replaceAll("\\p{Cc}", "?")
                + ". To hand a lock to another thread, acquire it with FencegateConnection.mutex(name).";
    }

    /** Notes that the calling thread uses the set that this lock belongs to. */
    public void onSetUsed() {
        if (Thread.currentThread() != waiter.caller) {
            isHandedOver = true;
        }
    }

    /** Whether it belongs to a set that this thread has acquired, and that no other has used. */
    boolean isInSetOf(final Thread thread) {
        return waiter.request.isMember() && waiter.caller == thread && !isHandedOver;
    }

    /** The thread that may reenter and unlock, or null. */
    Thread owner() {
        return holds.owner();
    }

    void reenter() {
        checkHeld();
        holds.add();
    }

    protected boolean outlivesClose() {
        return outlivesClose && holds.needsLease() && !isLost();
    }

    protected boolean isLost() {
        return lossReason != null;
    }

    /** Whether the lock is lost and its holder has seen that. */
    boolean isLossSeen() {
        return isLossSeen;
    }

    /** Whether the holder has seen the loss, and has had the time to unlock. */
    boolean isUnlockOverdue(final long nowNs) {
        return isLossSeen && (!waiter.request.isRenewed() || slot.hasPassed(lossSeenNs + UNLOCK_GRACE_NS, nowNs));
    }

    /** Ends the tenure if nobody is left who could unlock it. */
    void endIfAbandoned() {
        if (holds.removeEndedRetainers()) {
            wake();
        }
        if (waiter.hasFailedToRelease) {
            drop(holds.latest());
        } else if (holds.isAbandoned()) {
            lose(owner() == null ? LossReason.HANDLE_COLLECTED : LossReason.THREAD_ENDED, null);
            holds.clear();
        }
    }

    /** Frees the write buffers of a lost tenure that is kept only for a late unlock. */
    void dropWrites() {
        writes = null;
    }

    /** Closes the writer, but does not let the gateway reclaim its fence. */
    protected final void abandonWrites() {
        if (writes != null) {
            writes.close(true);
            writes = null;
        }
    }

    private void onLossSeen() {
        if (!isLossSeen) {
            isLossSeen = true;
            lossSeenNs = System.nanoTime();
            wake();
        }
    }

    /** Starts to raise the fence for a new grant, unless its mark or a single write leaves that to the first write. */
    protected final void open(final Grant granted, final long mark, final long nowNs) {
        grant = granted;
        openedNs = nowNs;
        isDisposed = false;
        settledMark = Marks.NONE;
        writes = loop.hasGateway() ? new LockWriter(loop, this, granted, mark, slot) : null;
    }

    /** Returns the mark for the release, once the writer is closed. See {@link LockWriter#settledMark}. */
    protected final long settledMark() {
        return settledMark;
    }

    protected final boolean isOpen() {
        return writes == null || writes.isOpen();
    }

    protected final boolean isOpenOverdue(final long nowNs) {
        return slot.hasPassed(progressNs(openedNs) + loop.timeoutNs(), nowNs);
    }

    /** See {@link LockWriter#progressNs}. */
    final long progressNs(final long sinceNs) {
        return writes == null ? sinceNs : writes.progressNs(sinceNs);
    }

    /** Whether the lock is granted, and its open waits for the login at the gateway. */
    final boolean isLoggingIn() {
        return !isOpen() && writes.isLoggingIn();
    }

    protected final void onRenewed(final Grant renewed) {
        if (writes != null) {
            writes.onRenewed(renewed);
        }
    }

    protected final void wake() {
        slot.run();
    }

    protected FencegateException stopCause() {
        return writes == null ? null : writes.stopCause();
    }

    /** Gives the lock to the waiter, if the fence is raised and the lock is confirmed. */
    protected boolean tryDeliver() {
        if (!isOpen() || !isConfirmed()) {
            return false;
        }
        holds.add();
        if (!waiter.complete(this)) {
            holds.clear();
        }
        return true;
    }

    protected boolean isWriting() {
        return writes != null && writes.hasPending();
    }

    /** Stops waiting for the gateway, so that the release can go ahead. Returns whether a write was pending. */
    boolean giveUpWrites() {
        if (!isWriting()) {
            return false;
        }
        writes.timeOutPending();
        wake();
        return true;
    }

    /**
     * Ends the tenure if a response about its name shows a higher token, which only a successor can have. A response to a
     * request from before the grant proves nothing: it may come from a server that has been rebuilt since.
     */
    void onTokenSeen(final long token, final long requestedNs) {
        if (holds.needsLease() && token > grant.token() && requestedNs - openedNs >= 0) {
            successorToken = token;
            lose(LossReason.SUCCEEDED, null);
        }
    }

    /** Throws if the result of this holder's read may be a successor's doing. {@code last} is null if it was empty. */
    public void checkRead(final LastRecord last) {
        if (last == null) {
            writes().checkEmpty();
        } else if (last.token() > grant.token()) {
            loop.update(() -> onTokenSeen(last.token(), openedNs));
            checkHeld();
        }
    }

    /** Like {@link #dispose()}, it resumes where a full heap interrupted an earlier call. */
    protected void lose(final LossReason reason, final Throwable cause) {
        if (holds.needsLease() && !isLost()) {
            lossReason = reason;
            lossCause = reason == LossReason.FAILED ? loop.fatalError() : cause;
        }
        if (!isLost() || isLossReported) {
            return;
        }
        wake();
        if (owner() == null) {
            onLossSeen();
        }
        stopRenewing();
        while (lossListeners != null && !lossListeners.isEmpty()) {
            notifyLost(lossListeners.peek());
            lossListeners.remove();
        }
        notifyEnded();
        final boolean isNotable =
                lossReason != LossReason.CLOSED && !waiter.request.isSingleWrite() && !waiter.request.isAuxiliary();
        if (isNotable) {
            loop.log()
                    .post(
                            System.Logger.Level.WARNING,
                            ClientLog.Topic.LOST_LOCK,
                            lostException().getMessage());
        }
        if (waiter.request.hasLossListeners()) {
            notifyLost(waiter.request::notifyLost);
        }
        isLossReported = true;
        if (isNotable) {
            loop.observers().onLockLost(slot.name());
        }
    }

    protected void dispose() {
        if (!isDisposed) {
            notifyEnded();
            stopRenewing();
            if (writes != null) {
                settledMark = isLost() ? Marks.NONE : writes.settledMark();
                writes.close(false);
                warnOfUnseenFailure();
            }
            isDisposed = true;
        }
    }

    private void notifyEnded() {
        while (endListeners != null && !endListeners.isEmpty()) {
            loop.callbacks().execute(endListeners.peek());
            endListeners.remove();
        }
    }

    private static <T> Queue<T> with(final Queue<T> listeners, final T listener) {
        final Queue<T> all = listeners == null ? new ArrayDeque<>(1) : listeners;
        all.add(listener);
        return all;
    }

    /** Lets an unlock return, even if the release is not confirmed. */
    protected final void endUnlockWait() {
        released.complete(null);
    }

    protected final void onUnconfirmed() {
        lose(unconfirmedReason(), null);
    }

    private void notifyLost(final Consumer<? super LockLostException> listener) {
        final LockLostException loss = lostException();
        loop.callbacks().execute(() -> listener.accept(loss));
    }

    private LockLostException lostException() {
        String clause = lossReason.clause();
        if (lossReason == LossReason.SUCCEEDED) {
            clause += " " + Token.describe(successorToken);
        } else if (lossReason == LossReason.FAILED) {
            clause += " with " + lossCause;
        }
        return new LockLostException(grant.resource(), grant.token(), clause, lossCause);
    }
}
