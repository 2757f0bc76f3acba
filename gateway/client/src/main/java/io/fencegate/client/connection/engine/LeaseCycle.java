package io.fencegate.client.connection.engine;

import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.error.WaitTimedOutException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.PendingHeal;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.lease.PendingRelease;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One attempt for one waiter: acquire, raise the fence, hold, release. It is done once no lease can be left over.
 * If the waiter has no result by then, its slot starts another cycle. Guarded by the loop's mutex.
 */
final class LeaseCycle implements LockCycle {
    private static final Duration QUEUE_WAIT = Duration.ofHours(24);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The steps of a cycle, in their usual order. */
    private enum State {
        ACQUIRE,
        ACQUIRING,
        OPENING,
        HEALING,
        HELD,
        RELEASE,
        RELEASING,
        FINISH,
        DONE
    }

    private final ClientLoop loop;
    private final String name;
    private final Waiter waiter;
    private final Semaphore queuePermits;
    private State state = State.ACQUIRE;
    private long resumeNs = System.nanoTime();
    private long openedNs;
    private boolean hasQueuePermit;
    private boolean mayBeGranted;
    private PendingLease acquire;
    private PendingHeal heal;
    private PendingRelease release;
    private FencedException fenced;
    private Grant grant;
    private Tenure tenure;

    LeaseCycle(final ClientLoop loop, final String name, final Waiter waiter, final Semaphore queuePermits) {
        this.loop = loop;
        this.name = name;
        this.waiter = waiter;
        this.queuePermits = queuePermits;
    }

    @Override
    public boolean serves(final Waiter other) {
        return waiter == other && state != State.RELEASING;
    }

    @Override
    public Tenure tenure() {
        return tenure;
    }

    @Override
    public String awaitedServer() {
        return state == State.OPENING && !tenure.isOpen() ? "gateway" : "sequencer";
    }

    @Override
    public boolean isResting() {
        return state == State.HELD && !tenure.isWriting() && waiter.ttl.toSeconds() >= 1;
    }

    @Override
    public boolean isDone() {
        return state == State.DONE;
    }

    /** Advances as far as possible, and returns whether there was progress. */
    @Override
    public boolean work(final long nowNs) {
        boolean hasProgress = tenure != null && tenure.work(nowNs);
        while (state == State.HELD || System.nanoTime() - resumeNs >= 0) {
            final State before = state;
            state = step(nowNs);
            if (state == before) {
                break;
            }
            hasProgress = true;
        }
        return hasProgress;
    }

    private State step(final long nowNs) {
        return switch (state) {
            case ACQUIRE -> offerAcquire();
            case ACQUIRING -> pollAcquire();
            case OPENING -> pollOpen(nowNs);
            case HEALING -> heal.isDone() ? onHealed() : state;
            case HELD -> tenure.isOver() ? State.RELEASE : state;
            case RELEASE -> offerRelease();
            case RELEASING -> release.isDone() ? onReleased() : state;
            case FINISH, DONE -> finish();
        };
    }

    private boolean isWanted() {
        return !waiter.result.isDone();
    }

    /** Also runs for a waiter that has left, to find and release a grant whose response was lost. */
    private State offerAcquire() {
        if (!isWanted() && !mayBeGranted) {
            return State.FINISH;
        }
        hasQueuePermit = isWanted() && waiter.mayWait && queuePermits.tryAcquire();
        try {
            acquire = loop.client().offerAcquire(name, waiter.ttl, hasQueuePermit ? QUEUE_WAIT : Duration.ZERO);
            return State.ACQUIRING;
        } catch (final IllegalStateException tooManyPending) {
            returnQueuePermit();
            if (waiter.isTry && System.nanoTime() - waiter.createdNs > loop.timeoutNs()) {
                fail(loop.timedOut("sequencer", name));
            }
            return after(RETRY_NS, State.ACQUIRE);
        }
    }

    private State pollAcquire() {
        if (!waiter.mayWait && acquire.place() > 0) {
            waiter.result.complete(null);
        }
        if (!acquire.isDone()) {
            if (!isWanted() && (hasQueuePermit || !mayBeGranted)) {
                acquire.cancel();
            }
            return state;
        }
        returnQueuePermit();
        try {
            return onGranted(acquire.lease());
        } catch (final DeniedException taken) {
            mayBeGranted = false;
            if (!waiter.mayWait && isWanted()) {
                waiter.outage = null;
                waiter.result.complete(null);
            }
            return isWanted() ? after(RETRY_NS, State.ACQUIRE) : State.FINISH;
        } catch (final WaitCancelledException | WaitTimedOutException | LeaseLostException notGranted) {
            return State.ACQUIRE;
        } catch (final FencegateException failure) {
            mayBeGranted = isTransient(failure);
            if (!mayBeGranted || waiter.isTry && failure instanceof NotReachableException) {
                fail(failure);
            }
            return State.ACQUIRE;
        }
    }

    private State onGranted(final Lease lease) {
        grant = lease.grant();
        mayBeGranted = false;
        if (!isWanted()) {
            return State.RELEASE;
        }
        try {
            tenure = new Tenure(loop, lease, waiter);
        } catch (final IllegalStateException tooManyKeepers) {
            fail(new IllegalStateException(
                    "This connection holds too many locks to acquire " + name
                            + ". Release some, or open another connection.",
                    tooManyKeepers));
            return State.RELEASE;
        }
        openedNs = System.nanoTime();
        return State.OPENING;
    }

    private State pollOpen(final long nowNs) {
        if (!isWanted() || !tenure.isKept()) {
            return State.RELEASE;
        }
        final FencegateException refusal = tenure.stopCause();
        if (refusal instanceof FencedException stale && stale.fenceToken() != 0 && fenced == null) {
            // Without a seal key there is no proof to heal with.
            return stale.proof() == 0 && waiter.mayRetryAfter(stale) ? State.RELEASE : offerHeal(stale);
        }
        if (refusal != null) {
            if (!waiter.mayRetryAfter(refusal)) {
                fail(refusal);
            }
            return State.RELEASE;
        }
        if (tenure.tryBegin(waiter)) {
            return State.HELD;
        }
        if (nowNs - openedNs > loop.timeoutNs() && (!tenure.isOpen() || waiter.isTry)) {
            fail(loop.timedOut(tenure.isOpen() ? "sequencer" : "gateway", name));
            return State.RELEASE;
        }
        return state;
    }

    /** A rebuilt sequencer issues tokens below the gateway's fence until it is shown the gateway's proof. */
    private State offerHeal(final FencedException refusal) {
        try {
            heal = loop.client().healer().offerHeal(grant, refusal);
        } catch (final IllegalStateException tooManyPending) {
            return after(RETRY_NS, state);
        }
        fenced = refusal;
        tenure.dispose();
        tenure = null;
        return State.HEALING;
    }

    private State onHealed() {
        try {
            return onGranted(heal.lease());
        } catch (final LeaseLostException overtaken) {
            return State.FINISH;
        } catch (final FencegateException failure) {
            fenced.addSuppressed(failure);
            fail(fenced);
            mayBeGranted = true;
            return State.ACQUIRE;
        }
    }

    private State offerRelease() {
        if (tenure != null) {
            tenure.dispose();
        }
        try {
            release = loop.client().offerRelease(grant);
            return State.RELEASING;
        } catch (final IllegalStateException tooManyPending) {
            return after(RETRY_NS, state);
        }
    }

    private State onReleased() {
        try {
            release.check();
            return State.FINISH;
        } catch (final LeaseLostException alreadyEnded) {
            return State.FINISH;
        } catch (final FencegateException failure) {
            // A lease that may not be released has to expire before the next cycle can get a new token.
            return isTransient(failure) ? State.RELEASE : after(waiter.ttl.toNanos() + 2 * RETRY_NS, State.FINISH);
        }
    }

    private State finish() {
        if (tenure != null) {
            tenure.onReleased();
        }
        return State.DONE;
    }

    @Override
    public void onClientGone(final String reason) {
        returnQueuePermit();
        if (tenure != null) {
            tenure.lose(reason, null);
            tenure.dispose();
            tenure.onReleased();
        }
        mayBeGranted |= state == State.ACQUIRING || state == State.HEALING;
        state = switch (state) {
            case ACQUIRE, ACQUIRING, HEALING -> State.ACQUIRE;
            case OPENING, HELD, RELEASE, RELEASING -> State.RELEASE;
            case FINISH, DONE -> state;
        };
    }

    private static boolean isTransient(final FencegateException failure) {
        return failure instanceof NotReachableException
                || failure instanceof LeaseRefusedException refused
                        && refused.verdict() == LeaseVerdict.REQUEST_TOO_OLD;
    }

    private void fail(final RuntimeException failure) {
        waiter.result.completeExceptionally(failure);
    }

    private State after(final long delayNs, final State next) {
        resumeNs = System.nanoTime() + delayNs;
        return next;
    }

    private void returnQueuePermit() {
        if (hasQueuePermit) {
            hasQueuePermit = false;
            queuePermits.release();
        }
    }
}
