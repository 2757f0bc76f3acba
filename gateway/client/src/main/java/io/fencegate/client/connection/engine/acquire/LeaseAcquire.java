package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.lock.LockSlot;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.connection.engine.lock.Waiter;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.error.WaitTimedOutException;
import io.fencegate.client.gateway.SealRetry;
import io.fencegate.client.link.Server;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.Fence;
import java.util.concurrent.TimeUnit;

/**
 * Gets a grant for a {@link LeaseTenure}, and another one if the gateway refuses its token or seal. It goes on for a
 * waiter that has left, to find a grant whose response was lost. Guarded by the loop's mutex.
 */
final class LeaseAcquire {
    private static final long QUEUE_WAIT_MS = TimeUnit.HOURS.toMillis(24);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private enum State {
        /** Nothing was sent yet. Only this first attempt may overlap the release of the slot's previous tenure. */
        NEW,
        /** An acquire is in flight, or in the sequencer's queue. */
        PENDING,
        /** The next attempt starts at {@link #retryNs}. */
        RETRYING,
        /** The sequencer is being shown the gateway's fence. */
        HEALING,
        GRANTED,
        /** There is no lease to release. */
        ABANDONED
    }

    private final LeaseTenure tenure;
    private final ClientLoop loop;
    private final LockSlot slot;
    private final Waiter waiter;
    private State state = State.NEW;
    private long retryNs;

    /** The refusal that started a heal, or null. */
    private FencedException fenced;

    /** Null until an open is refused. */
    private SealRetry sealRetry;

    /** Null unless {@link #checkForHolder} is in progress. */
    private LeaseMachine holderCheck;

    /** Whether the latest attempt may wait in the sequencer's queue. */
    private boolean isQueueing;

    /** Whether an attempt may have been granted although its response was lost. */
    private boolean mayBeGranted;

    LeaseAcquire(final LeaseTenure tenure, final ClientLoop loop, final LockSlot slot, final Waiter waiter) {
        this.tenure = tenure;
        this.loop = loop;
        this.slot = slot;
        this.waiter = waiter;
    }

    /** Runs the current state once, and returns whether it has changed. */
    boolean poll(final long nowNs) {
        final State before = state;
        state = switch (state) {
            case NEW -> start(nowNs);
            case PENDING -> pollPending(nowNs);
            case RETRYING -> slot.hasPassed(retryNs, nowNs) ? start(nowNs) : state;
            case HEALING -> pollHeal(nowNs);
            case GRANTED, ABANDONED -> state;
        };
        return state != before;
    }

    private State start(final long nowNs) {
        if (!loop.hasClient()) {
            failIfLoginIsRefused(nowNs);
            failIfTryIsOverdue(nowNs);
        }
        if (waiter.isDone() && !mayBeGranted) {
            return State.ABANDONED;
        }
        final Tenure releasing = slot.predecessor();
        if (!loop.hasClient() || releasing != null && state != State.NEW) {
            return state;
        }
        // The attempt counts even if a full heap interrupts it.
        state = retryAt(nowNs);
        isQueueing = !waiter.isDone() && waiter.mayWait;
        final long waitMs = isQueueing ? QUEUE_WAIT_MS : 0;
        if (releasing == null) {
            tenure.lease().acquire(waiter.request.firstTtlMs(), waitMs, nowNs);
        } else {
            tenure.lease().acquireDuringRelease(releasing.grant(), waiter.request.firstTtlMs(), waitMs, nowNs);
        }
        return State.PENDING;
    }

    private State pollPending(final long nowNs) {
        final LeaseMachine lease = tenure.lease();
        if (lease.queuePosition() > 0) {
            onQueued();
        }
        if (lease.isQueued() && !waiter.isDone() && slot.hasUndecidedTry()) {
            checkForHolder(nowNs);
        } else {
            stopHolderCheck();
        }
        if (lease.isBackPressured()) {
            failIfTryIsOverdue(nowNs);
        }
        if (!lease.isBusy()) {
            return lease.state() == LeaseMachine.State.GRANTED ? onGranted() : onFailed(tenure.failure(), nowNs);
        }
        if (waiter.isDone() && (isQueueing || !mayBeGranted)) {
            lease.cancel();
        }
        return state;
    }

    private void onQueued() {
        if (!waiter.isQueued && waiter.mayWait && loop.hasGateway()) {
            loop.client().gatewayLink(slot.name()).prepareSession();
        }
        waiter.isQueued = true;
        if (!waiter.mayWait && (waiter.outage != null || !loop.sequencer().mayWithholdGrants())) {
            waiter.complete(null);
        }
    }

    /**
     * A queue position does not show whether anybody holds the lock, but the response to an acquire without a wait does.
     * That leaves the queued acquire in its place, and needs no further right. If it is granted, so was the queued one.
     */
    private void checkForHolder(final long nowNs) {
        if (holderCheck == null) {
            holderCheck = new LeaseMachine(loop.sequencer().engine(), slot.name(), slot::run);
            holderCheck.acquire(LockRequest.TTL_MIN_MS, 0, nowNs);
        } else if (!holderCheck.isBusy()) {
            final FencegateException failure = loop.sequencer().failureOf(holderCheck);
            holderCheck = null;
            if (failure == null || failure instanceof DeniedException denied && denied.currentToken() != 0) {
                loop.sequencer().onLeaseSeen();
                slot.run();
            } else {
                slot.failTries(failure);
            }
        }
    }

    private void stopHolderCheck() {
        if (holderCheck != null) {
            holderCheck.stop();
            holderCheck = null;
        }
    }

    private State onGranted() {
        loop.sequencer().onLeaseSeen();
        mayBeGranted = false;
        return State.GRANTED;
    }

    private State onFailed(final FencegateException failure, final long nowNs) {
        if (failure instanceof DeniedException denied) {
            mayBeGranted = false;
            onDenied(denied);
            return waiter.isDone() ? State.ABANDONED : retryAt(nowNs + RETRY_NS);
        }
        final boolean hasWaitEnded = failure instanceof WaitCancelledException
                || failure instanceof WaitTimedOutException
                || failure instanceof LeaseLostException;
        if (!hasWaitEnded) {
            mayBeGranted = LeaseTenure.isTransient(failure);
            if (!mayBeGranted || waiter.isTry && failure instanceof NotReachableException) {
                waiter.completeExceptionally(failure);
            }
        }
        return retryAt(nowNs);
    }

    /** A denial without a holder comes from a grant delay, during which no host would run a scheduled job. */
    private void onDenied(final DeniedException denied) {
        if (denied.currentToken() == 0) {
            slot.failTries(denied);
            return;
        }
        loop.sequencer().onLeaseSeen();
        if (!waiter.mayWait && !waiter.isDone()) {
            waiter.outage = null;
            waiter.complete(null);
        }
    }

    private State retryAt(final long timeNs) {
        retryNs = timeNs;
        return State.RETRYING;
    }

    private void failIfLoginIsRefused(final long nowNs) {
        final FencegateException refused = loop.firstLoginRefusal();
        if (refused != null) {
            waiter.completeExceptionally(refused);
        } else if (!loop.hasConnected()) {
            // Schedules the next check.
            slot.hasPassed(nowNs + ClientLoop.LOGIN_CHECK_NS, nowNs);
        }
    }

    private void failIfTryIsOverdue(final long nowNs) {
        if (!waiter.isDone() && slot.isTryOverdue(waiter, nowNs)) {
            waiter.completeExceptionally(loop.timedOut(Server.SEQUENCER, slot.name()));
        }
    }

    /** Returns the refusal that started a heal, or null. */
    FencedException healCause() {
        return fenced;
    }

    /** A rebuilt sequencer issues tokens below the gateway's fence until it is shown the gateway's proof. */
    void heal(final FencedException refusal, final long nowNs) {
        fenced = refusal;
        final Fence fence = new Fence(refusal.fenceToken(), refusal.fenceClientId(), refusal.proof());
        tenure.lease().heal(tenure.granted(), fence, nowNs);
        state = State.HEALING;
    }

    private State pollHeal(final long nowNs) {
        final LeaseMachine lease = tenure.lease();
        if (lease.isBackPressured()) {
            failIfTryIsOverdue(nowNs);
        }
        if (lease.isBusy()) {
            return state;
        }
        return lease.state() == LeaseMachine.State.GRANTED ? onGranted() : onHealFailed(tenure.failure(), nowNs);
    }

    private State onHealFailed(final FencegateException failure, final long nowNs) {
        if (failure instanceof LeaseLostException) {
            return State.ABANDONED;
        }
        fenced.addSuppressed(failure);
        waiter.completeExceptionally(fenced);
        mayBeGranted = true;
        return retryAt(nowNs);
    }

    /** Returns whether a new seal may overcome a refused open in time. */
    boolean shouldReseal(final FencegateException refusal, final long nowNs) {
        if (sealRetry == null) {
            sealRetry = new SealRetry(loop.timeoutNs());
        }
        return sealRetry.shouldRetry(refusal, nowNs) && !slot.isTryOverdue(waiter, nowNs);
    }

    /** A holder that acquires again gets its own grant, with a new seal. */
    void reseal(final long nowNs) {
        mayBeGranted = true;
        state = retryAt(nowNs + SealRetry.PAUSE_NS);
    }

    /** The next client repeats at once what was in flight, and gets a grant again that the tenure could not open. */
    void onClientGone() {
        if (holderCheck != null) {
            holderCheck.detach();
            holderCheck = null;
        }
        if (state == State.PENDING || state == State.HEALING || state == State.GRANTED) {
            mayBeGranted = true;
            state = State.RETRYING;
        }
    }

    boolean isGranted() {
        return state == State.GRANTED;
    }

    boolean isAbandoned() {
        return state == State.ABANDONED;
    }

    /** Whether it waits in the sequencer's queue, and for nothing else. */
    boolean isQueued() {
        return state == State.PENDING && tenure.lease().isQueued() && !waiter.isDone() && holderCheck == null;
    }
}
