package io.fencegate.client.connection.engine;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.external.LockService;

/** A {@link LockCycle} whose lock comes from a {@link LockService}: acquire, raise the fence, hold, release. */
final class ExternalCycle implements LockCycle {
    private final ClientLoop loop;
    private final String name;
    private final Waiter waiter;
    private final ExternalHolder holder;
    private State state = State.ACQUIRING;
    private Tenure tenure;
    private long openedNs;

    private enum State {
        ACQUIRING,
        OPENING,
        HELD,
        RELEASING,
        DONE
    }

    ExternalCycle(final ClientLoop loop, final LockService service, final String name, final Waiter waiter) {
        this.loop = loop;
        this.name = name;
        this.waiter = waiter;
        holder = new ExternalHolder(service, name, waiter.ttl, waiter.mayWait, loop::wake);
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
        return state == State.OPENING ? "gateway" : "lock service";
    }

    @Override
    public boolean isResting() {
        return state == State.HELD && !tenure.isWriting();
    }

    @Override
    public boolean isDone() {
        return state == State.DONE;
    }

    @Override
    public boolean work(final long nowNs) {
        final boolean hasWritten = tenure != null && tenure.work(nowNs);
        final State before = state;
        state = switch (state) {
            case ACQUIRING -> pollAcquire(nowNs);
            case OPENING -> pollOpen(nowNs);
            case HELD -> !tenure.isHeld() && tenure.isOver() ? release() : state;
            case RELEASING, DONE -> pollRelease();
        };
        return hasWritten || state != before;
    }

    private State pollAcquire(final long nowNs) {
        if (holder.failure() != null) {
            fail(new NotReachableException("The lock service failed to acquire " + name, holder.failure()));
        } else if (holder.isTaken() && !waiter.mayWait && holder.lock() == null) {
            waiter.result.complete(null);
        } else if (waiter.isTry && holder.lock() == null && nowNs - waiter.createdNs > loop.timeoutNs()) {
            fail(new NotReachableException("The lock service did not respond in time: resource=" + name, null));
        }
        if (waiter.isTry && loop.isReconnecting() && nowNs - waiter.createdNs > loop.timeoutNs()) {
            fail(loop.timedOut("gateway", name));
        }
        if (waiter.result.isDone()) {
            return release();
        }
        if (holder.lock() == null || loop.isReconnecting()) {
            return state;
        }
        tenure = new Tenure(loop, holder.lock().grant(), holder, waiter);
        openedNs = nowNs;
        return State.OPENING;
    }

    /** A waiter whose lock is lost or passed by reclaims is left without a result, and so gets another cycle. */
    private State pollOpen(final long nowNs) {
        if (waiter.result.isDone() || !tenure.isKept()) {
            return release();
        }
        final FencegateException refusal = tenure.stopCause();
        if (refusal == null && tenure.tryBegin(waiter)) {
            return State.HELD;
        }
        if (refusal == null && nowNs - openedNs <= loop.timeoutNs()) {
            return state;
        }
        if (!waiter.mayRetryAfter(refusal)) {
            fail(refusal == null ? loop.timedOut("gateway", name) : refusal);
        }
        return release();
    }

    private State release() {
        if (tenure != null) {
            tenure.dispose();
        }
        holder.stop();
        return State.RELEASING;
    }

    private State pollRelease() {
        if (!holder.isDone()) {
            return state;
        }
        if (tenure != null) {
            tenure.onReleased();
        }
        return State.DONE;
    }

    @Override
    public void onClientGone(final String reason) {
        if (tenure != null) {
            tenure.lose(reason, null);
            tenure.onReleased();
        }
        state = release();
    }

    private void fail(final RuntimeException failure) {
        waiter.result.completeExceptionally(failure);
    }
}
