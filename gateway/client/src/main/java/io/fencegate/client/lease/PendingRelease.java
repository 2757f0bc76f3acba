package io.fencegate.client.lease;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.core.grant.Grant;

/**
 * A release in progress. It advances as the client is polled, and survives reconnects, leader changes and sequencer
 * restarts.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class PendingRelease implements LeaseTask {
    private final SequencerLink link;
    private final LeaseMachine machine;
    private FencegateException unreachable;

    PendingRelease(final LeaseHandles handles, final Grant grant) {
        this.link = handles.link();
        this.machine = new LeaseMachine(link.engine(), grant.resource(), this::onProgress);
        machine.release(grant, System.nanoTime());
    }

    private void onProgress() {
        if (machine.state() == LeaseMachine.State.TIMED_OUT) {
            unreachable = link.failureOf(machine);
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

    /** {@return whether the release has succeeded or failed} */
    public boolean isDone() {
        return !machine.isBusy();
    }

    /**
     * Throws if the release failed. Does not block.
     *
     * @throws IllegalStateException if {@link #isDone()} is false
     * @throws io.fencegate.client.error.LeaseLostException if the lease had already ended
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public void check() {
        if (!isDone()) {
            throw new IllegalStateException("The release has not completed: resource=" + machine.resource()
                    + ". Poll the client until isDone() returns true.");
        }
        if (machine.state() != LeaseMachine.State.RELEASED) {
            throw unreachable == null ? link.failureOf(machine) : unreachable;
        }
    }
}
