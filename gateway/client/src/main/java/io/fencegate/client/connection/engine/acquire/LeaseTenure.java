package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.lock.LockSlot;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.connection.engine.lock.Waiter;
import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.link.Server;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.engine.TickCheck;
import io.fencegate.client.session.lease.KeeperNews;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.concurrent.TimeUnit;

/**
 * A {@link Tenure} whose lock is a lease from the sequencer, which it keeps with a {@link LeaseMachine}.
 *
 * <p>An open that another grant can fix goes back to the acquire.
 */
sealed class LeaseTenure extends Tenure implements LeaseMachine.Listener permits UnrenewedTenure, CommandTenure {

    private final LeaseAcquire acquire;
    private final LeaseRelease release;

    /** Null until the current client is first used. */
    private LeaseMachine lease;

    /** The latest grant, which is newer than {@link #grant()} if it was never opened. */
    private Grant granted;

    /** Null unless the waiter makes a single attempt with a minimum hold time. */
    private TickCheck tick;

    /** Whether the lock must not be delivered before the next renewal is confirmed. */
    private boolean isRenewalOverdue;

    LeaseTenure(final ClientLoop loop, final LockSlot slot, final Waiter waiter) {
        super(loop, slot, waiter);
        acquire = new LeaseAcquire(this, loop, slot, waiter);
        release = new LeaseRelease(this, loop, slot);
        slot.settledCheck().onAcquire();
    }

    @Override
    protected boolean pollAcquire(final long nowNs) {
        final boolean hasProgress = acquire.poll(nowNs);
        if (acquire.isGranted()) {
            return moveTo(onGranted(nowNs));
        }
        return acquire.isAbandoned() ? moveTo(State.DONE) : hasProgress;
    }

    private State onGranted(final long nowNs) {
        granted = lease.grant();
        if (waiter.isDone()) {
            return State.RELEASING;
        }
        final LockRequest request = waiter.request;
        // A grant from the queue whose first renewal failed may not cover the minimum yet.
        final boolean isShort = request.minimumHoldNs() > 0 && lease.response().mustRenew();
        final long ttlMs = isShort || request.minimumHoldNs() == 0
                ? granted.ttlMs()
                : request.ttl().toMillis();
        final long confirmedNs = TimeUnit.MILLISECONDS.toNanos(Math.min(ttlMs, lease.remainingMs()));
        isRenewalOverdue = isShort || nowNs - lease.firstSentNs() > confirmedNs / 2;
        release.setMinimumEnd(nowNs + request.minimumHoldNs());
        final boolean isTick = waiter.isTry && request.minimumHoldNs() > 0;
        tick = isTick ? new TickCheck(granted, request.minimumHoldNs(), waiter.createdNs, nowNs) : null;
        if (!slot.settledCheck().accepts(granted.token())) {
            // This release would hide the previous lease's end from the next check.
            if (tick != null && tick.isPending()) {
                waiter.completeExceptionally(new NotReachableException(tick.unknownMessage(), null));
            }
            return State.RELEASING;
        }
        lease.keep(ttlMs, nowNs);
        open(granted, isSealShared() ? Marks.NONE : lease.markOf(granted), nowNs);
        return State.OPENING;
    }

    /** Whether another process may get the ticket. Such a tenure always opens, and is never settled. */
    boolean isSealShared() {
        return false;
    }

    /** Returns the mark for the release of {@link #granted()}. */
    final long releaseMark() {
        return granted == grant() && !isSealShared() ? settledMark() : Marks.NONE;
    }

    @Override
    protected boolean pollOpen(final long nowNs) {
        if (waiter.isDone() || lease.state() != LeaseMachine.State.KEEPING) {
            return moveTo(State.RELEASING);
        }
        final FencegateException refusal = stopCause();
        if (refusal != null) {
            return moveTo(onOpenRefused(refusal, nowNs));
        }
        final TickCheck.Result check = checkTick(nowNs);
        if (waiter.isDone()) {
            return moveTo(State.RELEASING);
        }
        if (check == TickCheck.Result.RUN && !isRenewalOverdue && tryDeliver()) {
            onDelivered();
            return moveTo(State.HELD);
        }
        if ((!isOpen() || waiter.isTry) && isOpenOverdue(nowNs)) {
            waiter.completeExceptionally(openTimeout());
            return moveTo(State.RELEASING);
        }
        return false;
    }

    FencegateException openTimeout() {
        return loop.timedOut(awaitedServer(), slot.name());
    }

    final FencedException healCause() {
        return acquire.healCause();
    }

    private State onOpenRefused(final FencegateException refusal, final long nowNs) {
        if (refusal instanceof FencedException stale && stale.fenceToken() != 0 && acquire.healCause() == null) {
            // Without a seal key there is no proof to heal with.
            if (stale.proof() == 0 && waiter.mayRetryAfter(stale)) {
                return State.RELEASING;
            }
            dispose();
            acquire.heal(stale, nowNs);
            return State.ACQUIRING;
        }
        if (acquire.shouldReseal(refusal, nowNs)) {
            dispose();
            acquire.reseal(nowNs);
            return State.ACQUIRING;
        }
        if (!waiter.mayRetryAfter(refusal)) {
            waiter.completeExceptionally(refusal);
        }
        return State.RELEASING;
    }

    /** Ends the wait if the grant came too late for its tick. */
    private TickCheck.Result checkTick(final long nowNs) {
        final TickCheck.Result result =
                tick == null ? TickCheck.Result.RUN : tick.poll(loop.sequencer().engine(), this::wake, nowNs);
        if (result == TickCheck.Result.TAKEN) {
            waiter.outage = null;
            waiter.complete(null);
        } else if (result == TickCheck.Result.UNKNOWN) {
            waiter.completeExceptionally(new NotReachableException(tick.unknownMessage(), null));
        }
        return result;
    }

    void onDelivered() {
        if (holdCount() > 0 && waiter.request.minimumHoldNs() > 0) {
            release.enforceMinimum();
        }
    }

    @Override
    protected boolean pollRelease(final long nowNs) {
        dispose();
        if (release.isDue() && isReleaseHeldBack(nowNs)) {
            return loop.isClosed() && moveTo(State.DONE);
        }
        final boolean hasProgress = release.poll(nowNs);
        return release.hasEnded() ? moveTo(State.DONE) : hasProgress;
    }

    /** Whether the lease must stay although this tenure no longer uses it. A closed connection lets it expire. */
    boolean isReleaseHeldBack(final long nowNs) {
        return false;
    }

    /** Returns the longest time for which the lease can still run without a renewal. */
    long leftMaxNs(final long nowNs) {
        return TimeUnit.MILLISECONDS.toNanos(waiter.request.firstTtlMs());
    }

    final LeaseMachine lease() {
        if (lease == null) {
            lease = new LeaseMachine(loop.sequencer().engine(), slot.name(), this);
        }
        return lease;
    }

    final boolean hasMachine() {
        return lease != null;
    }

    final Grant granted() {
        return granted;
    }

    final LeaseRelease leaseRelease() {
        return release;
    }

    /** Returns why the machine's last operation failed, or null. */
    final FencegateException failure() {
        return loop.sequencer().failureOf(lease);
    }

    static boolean isTransient(final FencegateException failure) {
        return failure instanceof NotReachableException || isRefusal(failure, LeaseVerdict.REQUEST_TOO_OLD);
    }

    static boolean isRefusal(final FencegateException failure, final LeaseVerdict verdict) {
        return failure instanceof LeaseRefusedException refused && refused.verdict() == verdict;
    }

    @Override
    public void onProgress() {
        if (lease.state() == LeaseMachine.State.KEEPING) {
            onRenewed(lease.grant());
        } else {
            wake();
        }
    }

    @Override
    public void onKeeperEvent(final KeeperNews event) {
        switch (event) {
            case RENEWED -> onRenewalConfirmed();
            case DANGER -> isRenewalOverdue = true;
            case UNCONFIRMED -> onRenewalUnconfirmed();
            case LOST -> onLeaseLost();
            default -> throw new IllegalStateException("event=" + event);
        }
        if (state() != State.HELD) {
            wake();
        }
    }

    void onRenewalConfirmed() {
        isRenewalOverdue = false;
    }

    void onRenewalUnconfirmed() {
        onUnconfirmed();
    }

    void onLeaseLost() {
        release.cancelMinimum();
        lose(LossReason.ENDED, failure());
    }

    @Override
    protected void onClientGone(final LossReason reason) {
        lose(reason, null);
        dispose();
        if (state() == State.HELD || state() == State.RELEASING) {
            // An unlock does not wait for a release that has to go through the next client.
            endUnlockWait();
        }
        if (lease != null) {
            lease.detach();
            lease = null;
        }
        if (state() == State.ACQUIRING) {
            acquire.onClientGone();
        } else if (state() != State.DONE) {
            release.onClientGone();
            moveTo(State.RELEASING);
        }
    }

    @Override
    public LockLostException lossAfterRelease() {
        final FencegateException refusal = loop.locked(() -> release.firstFailure());
        final LockLostException loss = loss();
        return loss == null && refusal instanceof LeaseLostException
                ? new LockLostException(slot.name(), grant().token(), LossReason.ENDED.clause(), refusal)
                : loss;
    }

    @Override
    protected boolean isWithinMinimum() {
        return release.isWithinMinimum();
    }

    @Override
    protected void cancelMinimum() {
        release.cancelMinimum();
    }

    @Override
    protected boolean isReleasing() {
        return release.isPending();
    }

    /** An acquire that overtakes the release renews this lease, so its TTL must not be longer. */
    @Override
    protected boolean mayOverlap(final Waiter next) {
        return isReleasing()
                && isReleasedInBackground()
                && waiter.request.isRenewed()
                && waiter.request.minimumHoldNs() == 0
                && granted == grant()
                && !isLost()
                && release.firstFailure() == null
                && next != waiter
                && next.mayWait
                && next.request.firstTtlMs() <= waiter.request.firstTtlMs();
    }

    @Override
    protected Activity activity() {
        if (state() == State.RELEASING) {
            return release.isDue() && isWithinMinimum() ? Activity.RESTING : Activity.BUSY;
        }
        if (acquire.isQueued()) {
            return Activity.AWAITING_GRANT;
        }
        // A long sleep would delay the renewals of a short lease.
        return waiter.request.ttl().toSeconds() >= 1 ? super.activity() : Activity.BUSY;
    }

    @Override
    protected Server awaitedServer() {
        return state() == State.OPENING && !isOpen() ? Server.GATEWAY : Server.SEQUENCER;
    }

    @Override
    protected boolean isConfirmed() {
        return lease != null && lease.isConfirmed(System.nanoTime());
    }

    @Override
    protected LossReason unconfirmedReason() {
        return LossReason.UNCONFIRMED;
    }

    @Override
    protected void stopRenewing() {
        if (lease != null && lease.state() == LeaseMachine.State.KEEPING) {
            lease.stop();
        }
    }
}
