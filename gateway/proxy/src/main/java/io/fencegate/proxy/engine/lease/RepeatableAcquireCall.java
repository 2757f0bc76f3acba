package io.fencegate.proxy.engine.lease;

import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Ticket;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Call;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.call.Scope;
import io.fencegate.proxy.engine.ids.RequestKey;
import java.util.concurrent.TimeUnit;

/**
 * One call of an acquire that has a request ID: it sends that acquire again, and raises the fence if it is granted.
 * Another proxy may have reported the same lease, so only a lease that the gateway refuses is released.
 */
public final class RepeatableAcquireCall extends Call<AcquireStatus> {
    private static final Failure SUPERSEDED = new Failure(
            "SUPERSEDED", "A repeat of this acquire has arrived on another connection, and gets the reply.");

    private final Leases leases;
    private final RequestKey key;
    private final LeaseMachine lease;
    private final boolean isPoll;
    private final boolean blocksToEnd;
    private final long blockEndNs;

    private Step step = Step.ACQUIRING;
    private FirstOpen open;
    private boolean mayBeQueued;

    /** The refusal that started a heal, or null. */
    private FencedException fenced;

    private enum Step {
        ACQUIRING,
        OPENING,
        HEALING,
        RELEASING
    }

    public RepeatableAcquireCall(
            final Scope scope,
            final Leases leases,
            final RequestKey key,
            final long ttlMs,
            final long waitMs,
            final long blockMs,
            final Result<AcquireStatus> result) {
        super(scope, result);
        this.leases = leases;
        this.key = key;
        leases.requests.remove(key, SUPERSEDED);
        leases.requests.onStarted(key, this);
        mayBeQueued = waitMs > 0;
        isPoll = blockMs == 0;
        blocksToEnd = blockMs == Long.MAX_VALUE;
        blockEndNs = startNs + TimeUnit.MILLISECONDS.toNanos(Math.min(blockMs, waitMs));
        deadlineNs = blockEndNs + context.callTimeoutNs;
        lease = new LeaseMachine(session.sequencer.engine(), key.name(), this::wake);
        lease.label(scope.label);
        lease.repeatAcquire(key.clientId(), key.requestId(), ttlMs, waitMs, System.nanoTime());
    }

    @Override
    protected void work(final long nowNs) {
        if (isEnded() || step == Step.OPENING || step == Step.RELEASING) {
            return;
        }
        final boolean reportsPosition = step == Step.ACQUIRING && lease.isQueued() && !blocksToEnd;
        if (!lease.isBusy()) {
            onLeaseCommandEnded();
        } else if (reportsPosition && nowNs >= blockEndNs) {
            succeed(new AcquireStatus(null, lease.queuePosition()));
        } else if (nowNs < deadlineNs) {
            setWaiting(lease.isQueued());
            wakeBy(reportsPosition ? blockEndNs : deadlineNs);
        } else if (lease.isQueued() && session.sequencer.checkSession()) {
            // The sequencer counts the wait in log time, which an election has stopped.
            reportNoGrant();
        } else {
            fail(session.sequencer.unreachable(CommandKind.ACQUIRE, key.name(), true));
        }
    }

    private void onLeaseCommandEnded() {
        setWaiting(false);
        mayBeQueued &= lease.state() == LeaseMachine.State.TIMED_OUT;
        final LeaseVerdict refusal =
                lease.state() == LeaseMachine.State.REFUSED ? lease.response().verdict() : null;
        if (lease.state() == LeaseMachine.State.GRANTED) {
            onGranted();
        } else if (step == Step.HEALING && refusal != null) {
            release(Failures.healingFailed(fenced, session.sequencer.failureOf(lease)));
        } else if (refusal == LeaseVerdict.DENIED || refusal == LeaseVerdict.WAIT_TIMED_OUT) {
            reportNoGrant();
        } else {
            fail(session.sequencer.failureOf(lease));
        }
    }

    private void reportNoGrant() {
        final NoGrant<AcquireStatus> outcome = new NoGrant<>(scope, key.name(), AcquireStatus.TAKEN, takeResult());
        end();
        outcome.report(lease.response());
    }

    private void onGranted() {
        if (step == Step.ACQUIRING && lease.response().mustRenew()) {
            // The reply promises a whole TTL, and the renewal for that has failed.
            fail(session.sequencer.unreachable(CommandKind.RENEW, key.name(), true));
            return;
        }
        step = Step.OPENING;
        open = new FirstOpen(leases, lease, scope.label, this::onOpened, this::onOpenFailed);
        open.start();
    }

    private void onOpened(final long nextOffset) {
        final Grant grant = open.grant();
        if (open.hasLeaseRunOut()) {
            fail(Failures.ranOut(key.name(), grant.ttlMs()));
        } else {
            succeed(new AcquireStatus(new Acquired(Ticket.format(grant), grant.token(), nextOffset), 0));
        }
    }

    private void onOpenFailed(final FencegateException cause) {
        if (cause instanceof FencedException refusal && refusal.proof() != 0 && fenced == null) {
            fenced = refusal;
            step = Step.HEALING;
            deadlineNs = context.nowNs() + context.callTimeoutNs;
            final Fence fence = new Fence(refusal.fenceToken(), refusal.fenceClientId(), refusal.proof());
            lease.heal(lease.grant(), fence, System.nanoTime());
            wake();
        } else if (cause instanceof RefusedException) {
            release(Failures.of(cause));
        } else {
            fail(cause);
        }
    }

    /** The failure is reported after the release, so that the caller's next acquire does not find the lock taken. */
    private void release(final Failure failure) {
        step = Step.RELEASING;
        LeaseCommands.cancel(
                session.background, leases, key, new Callbacks<>(none -> fail(failure), other -> fail(failure)));
    }

    @Override
    protected void onEnd() {
        lease.stop();
        if (open != null) {
            open.abandon();
        }
        // A caller that polls may connect for each call, and would starve if it were skipped in between.
        leases.requests.onEnded(key, isPoll ? session.background : scope, mayBeQueued);
    }
}
