package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.connection.engine.lock.LockSlot;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.connection.engine.lock.Waiter;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.external.LockService;
import io.fencegate.client.link.Server;
import io.fencegate.client.session.writer.Marks;

/** A {@link Tenure} whose lock comes from a {@link LockService}, through an {@link ExternalHolder}. */
final class ExternalTenure extends Tenure {
    private final ExternalHolder holder;

    ExternalTenure(final ClientLoop loop, final LockSlot slot, final Waiter waiter, final LockService service) {
        super(loop, slot, waiter);
        holder =
                new ExternalHolder(service, slot.name(), waiter.request.ttl(), waiter.mayWait, () -> loop.update(slot));
    }

    @Override
    protected boolean pollAcquire(final long nowNs) {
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
        if (!loop.hasClient() && slot.isTryOverdue(waiter, nowNs)) {
            waiter.completeExceptionally(loop.timedOut(Server.GATEWAY, name));
        }
        if (waiter.isDone()) {
            return moveTo(State.RELEASING);
        }
        if (holder.lock() == null || !loop.hasClient()) {
            return false;
        }
        open(holder.lock().grant(), Marks.NONE, nowNs);
        return moveTo(State.OPENING);
    }

    /**
     * If the lock is lost, or reclaims raised the floor above its token, the waiter gets no result and so another
     * tenure.
     */
    @Override
    protected boolean pollOpen(final long nowNs) {
        if (waiter.isDone() || !isConfirmed()) {
            return moveTo(State.RELEASING);
        }
        final FencegateException refusal = stopCause();
        if (refusal == null && tryDeliver()) {
            return moveTo(State.HELD);
        }
        if (refusal == null && !isOpenOverdue(nowNs)) {
            return false;
        }
        if (!waiter.mayRetryAfter(refusal)) {
            waiter.completeExceptionally(refusal == null ? loop.timedOut(Server.GATEWAY, slot.name()) : refusal);
        }
        return moveTo(State.RELEASING);
    }

    /** A lock service reports no loss, so each run asks for it. */
    @Override
    protected boolean pollHeld(final long nowNs) {
        return !isHeld() && super.pollHeld(nowNs);
    }

    @Override
    protected boolean pollRelease(final long nowNs) {
        dispose();
        return holder.isDone() && moveTo(State.DONE);
    }

    @Override
    protected void onClientGone(final LossReason reason) {
        lose(reason, null);
        endUnlockWait();
        dispose();
        moveTo(State.RELEASING);
    }

    @Override
    protected boolean isReleasing() {
        return state() == State.RELEASING;
    }

    @Override
    protected Server awaitedServer() {
        return state() == State.OPENING ? Server.GATEWAY : Server.LOCK_SERVICE;
    }

    @Override
    protected boolean isConfirmed() {
        return holder.lock().isHeld();
    }

    @Override
    protected LossReason unconfirmedReason() {
        return LossReason.UNCONFIRMED_BY_SERVICE;
    }

    @Override
    protected void stopRenewing() {
        holder.stop();
    }
}
