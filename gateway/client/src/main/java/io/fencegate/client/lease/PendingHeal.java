package io.fencegate.client.lease;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.core.grant.Grant;

/**
 * A heal in progress. It advances as the client is polled, and survives reconnects, leader changes and sequencer
 * restarts.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class PendingHeal implements LeaseTask {
    private final LeaseHandles handles;
    private final LeaseMachine machine;
    private final boolean keepsClientId;
    private FencegateException unreachable;
    private boolean hasReachedAcquire;

    PendingHeal(final LeaseHandles handles, final Grant grant, final long holderId, final Fence fence) {
        this.handles = handles;
        this.keepsClientId = holderId == grant.clientId();
        this.machine = new LeaseMachine(handles.engine(), grant.resource(), this::onProgress);
        machine.healAs(holderId, grant, fence, System.nanoTime());
    }

    private void onProgress() {
        if (step() == CommandKind.ACQUIRE && keepsClientId && !hasReachedAcquire) {
            hasReachedAcquire = true;
            handles.onAcquire(resource());
        }
        if (machine.state() == LeaseMachine.State.GRANTED) {
            handles.abandoned().onDelivered(machine.grant().token());
        } else if (machine.state() == LeaseMachine.State.TIMED_OUT) {
            unreachable = handles.link().failureOf(machine);
        }
    }

    /**
     * Internal: whether this operation has ended.
     *
     * @hidden
     */
    @Override
    public boolean isOver() {
        return !machine.isBusy();
    }

    /** {@return whether the heal has succeeded or failed} */
    public boolean isDone() {
        return !machine.isBusy();
    }

    /**
     * Returns the result without blocking.
     *
     * @return the new lease, with a token above the fence
     * @throws IllegalStateException if {@link #isDone()} is false
     * @throws io.fencegate.client.error.LeaseLostException if the lease is no longer held
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refused; {@code BAD_SEAL} means that it
     *     could not verify the proof, and the old lease remains
     * @throws io.fencegate.client.error.NotReachableException if a command timed out; the old lease may have been
     *     released
     */
    public Lease lease() {
        if (!isDone()) {
            throw new IllegalStateException("The heal has not completed: resource=" + resource()
                    + ". Poll the client until isDone() returns true.");
        }
        if (machine.state() != LeaseMachine.State.GRANTED) {
            throw unreachable == null ? handles.link().failureOf(machine) : unreachable;
        }
        return new Lease(machine.grant(), machine.remainingMs(), machine.firstSentNs());
    }

    /** {@return the resource name} */
    public String resource() {
        return machine.resource();
    }

    /** Whether the old lease may be gone, so that stopping now could lose the ticket of the new one. */
    boolean isCommitted() {
        return isDone() || step() == CommandKind.RELEASE || step() == CommandKind.ACQUIRE;
    }

    /** Returns the kind of the current command. */
    CommandKind step() {
        return machine.command() == null
                ? CommandKind.DESCRIBE
                : machine.command().kind();
    }

    void stop() {
        machine.stop();
    }
}
