package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.connection.engine.lock.LockSlot;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.connection.engine.lock.Waiter;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.external.LockService;
import io.fencegate.client.link.Server;

/** A {@link Tenure} whose lock comes from a {@link LockService}, through an {@link ExternalHolder}. */
final class ExternalTenure extends Tenure {
    private final ExternalHolder holder;
    private Step step = Step.ACQUIRING;

    /** The steps of a tenure, in their usual order. */
    private enum Step {
        ACQUIRING,
        OPENING,
        HELD,
        RELEASING,
        DONE
    }

    ExternalTenure(final ClientLoop loop, final LockSlot slot, final Waiter waiter, final LockService service) {
        super(loop, slot, waiter);
        holder =
                new ExternalHolder(service, slot.name(), waiter.request.ttl(), waiter.mayWait, () -> loop.update(slot));
    }

    @Override
    protected boolean advance(final long nowNs) {
        final Step before = step;
        step = switch (step) {
            case ACQUIRING -> pollAcquire(nowNs);
            case OPENING -> pollOpen(nowNs);
            case HELD -> !isHeld() && isOver() ? startRelease() : step;
            case RELEASING, DONE -> pollRelease();
        };
        if (step != before) {
            wake();
        }
        return step != before;
    }

    private Step pollAcquire(final long nowNs) {
        final String name = slot.name();
        if (holder.failure() != null) {
            waiter.completeExceptionally(
                    new NotReachableException("The lock service failed to acquire " + name, holder.failure()));
        } else if (holder.isTaken() && !waiter.mayWait && holder.lock() == null) {
            waiter.complete(null);
        } else if (holder.lock() == null && slot.isTryOverdue(waiter, nowNs)) {
            waiter.completeExceptionally(
                    new NotReachableException("The lock service did not respond in time: resource=" + name, null));
        }
        if (loop.isReconnecting() && slot.isTryOverdue(waiter, nowNs)) {
            waiter.completeExceptionally(loop.timedOut(Server.GATEWAY, name));
        }
        if (waiter.isDone()) {
            return startRelease();
        }
        if (holder.lock() == null || loop.isReconnecting()) {
            return step;
        }
        open(holder.lock().grant(), nowNs);
        return Step.OPENING;
    }

    /**
     * If the lock is lost, or reclaims raised the floor above its token, the waiter gets no result and so another
     * tenure.
     */
    private Step pollOpen(final long nowNs) {
        if (waiter.isDone() || !isConfirmed()) {
            return startRelease();
        }
        final FencegateException refusal = stopCause();
        if (refusal == null && tryDeliver()) {
            return Step.HELD;
        }
        if (refusal == null && !isOpenOverdue(nowNs)) {
            return step;
        }
        if (!waiter.mayRetryAfter(refusal)) {
            waiter.completeExceptionally(refusal == null ? loop.timedOut(Server.GATEWAY, slot.name()) : refusal);
        }
        return startRelease();
    }

    private Step startRelease() {
        dispose();
        return Step.RELEASING;
    }

    private Step pollRelease() {
        if (!holder.isDone()) {
            return step;
        }
        onReleased();
        return Step.DONE;
    }

    @Override
    protected void onClientGone(final String reason) {
        lose(reason, null);
        onReleased();
        step = startRelease();
    }

    @Override
    protected boolean isReleasing() {
        return step == Step.RELEASING;
    }

    @Override
    protected boolean isDone() {
        return step == Step.DONE;
    }

    @Override
    protected boolean isResting() {
        return step == Step.HELD && !isWriting();
    }

    @Override
    protected Server awaitedServer() {
        return step == Step.OPENING ? Server.GATEWAY : Server.LOCK_SERVICE;
    }

    @Override
    protected boolean isConfirmed() {
        return holder.lock().isHeld();
    }

    @Override
    protected String unconfirmedReason() {
        return "its lock service no longer confirms it";
    }

    @Override
    protected void stopRenewing() {
        holder.stop();
    }
}
