package io.fencegate.proxy.engine.lease;

import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Ticket;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Call;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.call.Scope;
import io.fencegate.proxy.engine.ids.ClientIds;
import java.util.concurrent.TimeUnit;

/**
 * Acquires a lease and raises its fence. If the gateway refuses the token as too low, it heals the lease. A lease that
 * it does not report is released, and one that ran out before its fence was raised is acquired again.
 */
public final class AcquireCall extends Call<Acquired> {
    private static final int ATTEMPTS_MAX = 3;

    private final Leases leases;
    private final String name;
    private final long ttlMs;
    private final long waitEndNs;
    private final LeaseMachine lease;
    private Step step;
    private ClientIds.Id id;
    private FirstOpen open;
    private long attemptStartNs;
    private long attemptEpoch;
    private int attempts;

    /** This attempt's acquire, once it has started. The machine replaces it if the sequencer forgets its response. */
    private LeaseCommand firstCommand;

    /** The refusal that started a heal in this attempt, or null. */
    private FencedException fenced;

    /** Why the last attempt has failed. */
    private Failure failure;

    private boolean mayRetry;

    private enum Step {
        ACQUIRING,
        OPENING,
        HEALING,
        CLEANING_UP,
        CLEANED_UP
    }

    public AcquireCall(
            final Scope scope,
            final Leases leases,
            final String name,
            final long ttlMs,
            final long waitMs,
            final Result<Acquired> result) {
        super(scope, result);
        this.leases = leases;
        this.name = name;
        this.ttlMs = ttlMs;
        waitEndNs = startNs + TimeUnit.MILLISECONDS.toNanos(waitMs);
        lease = new LeaseMachine(session.sequencer.engine(), name, this::onProgress);
        attempt(startNs);
    }

    private void attempt(final long nowNs) {
        final long waitNs = Math.max(0, waitEndNs - nowNs);
        step = Step.ACQUIRING;
        attempts++;
        attemptStartNs = nowNs;
        attemptEpoch = session.sequencer.epoch();
        fenced = null;
        firstCommand = null;
        deadlineNs = nowNs + waitNs + context.callTimeoutNs;
        id = leases.ids.take(name);
        lease.acquireAs(id.value, ttlMs, TimeUnit.NANOSECONDS.toMillis(waitNs), System.nanoTime());
    }

    private void onProgress() {
        if (firstCommand == null) {
            firstCommand = lease.command();
        }
        wake();
    }

    @Override
    protected void work(final long nowNs) {
        if (isEnded()) {
            return;
        }
        if (step == Step.ACQUIRING && !lease.isBusy()) {
            onAcquireEnded(nowNs);
        } else if (step == Step.HEALING && !lease.isBusy()) {
            onHealEnded();
        } else if (step == Step.CLEANED_UP) {
            retryOrFail(nowNs);
        } else if (step != Step.OPENING && nowNs >= deadlineNs && isAwaited()) {
            timeOut();
        }
        setWaiting(step == Step.ACQUIRING && lease.isQueued() && isAwaited());
        if (step != Step.OPENING && isAwaited()) {
            wakeBy(deadlineNs);
        }
    }

    /** The machine's own timeout starts only when the window has room for it. */
    private void timeOut() {
        final Result<Acquired> result = takeResult();
        if (step == Step.CLEANING_UP) {
            result.onFailure(failure);
        } else if (lease.isQueued() && session.sequencer.checkSession()) {
            // The sequencer counts the wait in log time, which an election has stopped.
            new NoGrant<>(scope, name, null, result).report(lease.response());
        } else {
            result.onFailure(Failures.of(session.sequencer.unreachable(CommandKind.ACQUIRE, name, true)));
        }
        abandon();
    }

    @Override
    public void abandon() {
        if (isEnded()) {
            return;
        }
        takeResult();
        setWaiting(false);
        if (step == Step.OPENING) {
            open.abandon();
            cleanUp(null, false).release(lease.grant());
        } else {
            lease.cancel();
        }
    }

    private void onAcquireEnded(final long nowNs) {
        switch (lease.state()) {
            case GRANTED -> onGranted(lease.response().mustRenew());
            case REFUSED -> onRefused(lease.response(), nowNs);
            case CANCELLED -> {
                leases.ids.giveBack(id);
                end();
            }
            default -> onUnanswered();
        }
    }

    private void onUnanswered() {
        if (firstCommand == null || !firstCommand.pace().isSent()) {
            leases.ids.giveBack(id);
        } else if (firstCommand == lease.command()) {
            cleanUp(null, false).cancel(firstCommand);
        } else {
            cleanUp(null, false).releaseIfHeld(name);
        }
        fail(session.sequencer.failureOf(lease));
    }

    private void onRefused(final LeaseResponse response, final long nowNs) {
        final LeaseVerdict verdict = response.verdict();
        if (verdict == LeaseVerdict.DENIED || verdict == LeaseVerdict.WAIT_TIMED_OUT) {
            leases.ids.giveBack(id);
            final NoGrant<Acquired> outcome = new NoGrant<>(scope, name, null, takeResult());
            end();
            outcome.report(response);
            return;
        }
        failure = Failures.of(session.sequencer.failureOf(lease));
        mayRetry = verdict == LeaseVerdict.LEASE_LOST;
        if (verdict == LeaseVerdict.REQUEST_TOO_OLD) {
            cleanUp(failure, true).releaseIfHeld(name);
            return;
        }
        // Rights are checked before the response cache, so the refusal of a repeat may hide a grant.
        final boolean mayBeRepeated = response.wasQueued()
                || attemptEpoch != session.sequencer.epoch()
                || nowNs - attemptStartNs >= session.sequencer.engine().times().attemptTimeoutNs();
        if (verdict == LeaseVerdict.NOT_ALLOWED && mayBeRepeated) {
            leases.ids.retire(id);
        } else {
            leases.ids.giveBack(id);
        }
        retryOrFail(nowNs);
    }

    /** {@code isShort} is set if the renewal after a grant from the queue has failed. */
    private void onGranted(final boolean isShort) {
        if (isShort || !isAwaited() || leases.ids.retireIfRebuilt(id, lease.grant())) {
            cleanUp(Failures.ranOut(name, ttlMs), true).release(lease.grant());
            return;
        }
        step = Step.OPENING;
        context.scheduler.cancelTimer(this);
        open = new FirstOpen(leases, lease, scope.label, this::onOpened, this::onOpenFailed);
        open.start();
    }

    private void onOpened(final long nextOffset) {
        final Grant grant = open.grant();
        if (open.hasLeaseRunOut()) {
            cleanUp(Failures.ranOut(name, ttlMs), true).release(grant);
            return;
        }
        leases.ids.onGranted(id, grant);
        succeed(new Acquired(Ticket.format(grant), grant.token(), nextOffset));
    }

    private void onOpenFailed(final FencegateException cause) {
        if (cause instanceof FencedException refusal && refusal.proof() != 0 && fenced == null) {
            // A rebuilt sequencer issues tokens below the gateway's fence until it is shown the gateway's proof.
            fenced = refusal;
            enter(Step.HEALING);
            final Fence fence = new Fence(refusal.fenceToken(), refusal.fenceClientId(), refusal.proof());
            lease.heal(lease.grant(), fence, System.nanoTime());
        } else {
            // Without a seal key there is no proof, but a new token is above the reclaimed fences too.
            cleanUp(Failures.of(cause), cause instanceof StaleTokenException).release(lease.grant());
        }
    }

    private void onHealEnded() {
        if (lease.state() == LeaseMachine.State.GRANTED) {
            onGranted(false);
        } else if (lease.state() == LeaseMachine.State.LOST) {
            leases.ids.giveBack(id);
            failure = Failures.of(session.sequencer.failureOf(lease));
            mayRetry = true;
            enter(Step.CLEANED_UP);
        } else {
            cleanUp(Failures.healingFailed(fenced, session.sequencer.failureOf(lease)), false)
                    .releaseIfHeld(name);
        }
    }

    /** The failure is reported after the clean-up, so that the caller's next acquire does not find the lock taken. */
    private LeaseCleanup cleanUp(final Failure cause, final boolean isTransient) {
        failure = cause;
        mayRetry = isTransient;
        enter(Step.CLEANING_UP);
        if (!isAwaited()) {
            end();
        }
        return new LeaseCleanup(leases, id, () -> enter(Step.CLEANED_UP));
    }

    private void enter(final Step next) {
        step = next;
        deadlineNs = context.nowNs() + context.callTimeoutNs;
        wake();
    }

    private void retryOrFail(final long nowNs) {
        if (mayRetry && attempts < ATTEMPTS_MAX && isAwaited()) {
            attempt(nowNs);
        } else {
            fail(failure);
        }
    }
}
