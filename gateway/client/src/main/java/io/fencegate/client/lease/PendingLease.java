package io.fencegate.client.lease;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.session.engine.LeaseMachine;

/**
 * An acquire in progress. It advances as the client is polled, and survives reconnects, leader changes and sequencer
 * restarts without losing its queue position.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class PendingLease implements LeaseTask {
    private final LeaseHandles handles;
    private final LeaseMachine machine;
    private final long tokenHighestBefore;
    private FencegateException unreachable;
    private boolean isAbandoned;
    private boolean isShared;

    PendingLease(final LeaseHandles handles, final String resource, final long ttlMs, final long waitMs) {
        this.handles = handles;
        this.machine = new LeaseMachine(handles.engine(), resource, this::onProgress);
        this.tokenHighestBefore = handles.abandoned().tokenHighest();
        this.isShared = handles.onAcquire(resource);
        machine.acquire(ttlMs, waitMs, System.nanoTime());
    }

    private void onProgress() {
        if (machine.state() == LeaseMachine.State.GRANTED && !isAbandoned) {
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

    /** {@return whether the acquire has succeeded or failed} */
    public boolean isDone() {
        return !machine.isBusy();
    }

    /**
     * Returns the result without blocking.
     *
     * @return the granted lease
     * @throws IllegalStateException if {@link #isDone()} is false
     * @throws io.fencegate.client.error.DeniedException if another client holds the lease and the wait was zero
     * @throws io.fencegate.client.error.WaitTimedOutException if the lease did not become free in time
     * @throws io.fencegate.client.error.WaitCancelledException if the acquire was cancelled
     * @throws io.fencegate.client.error.LeaseLostException if the lease was granted but ended before this client
     *     learned of it
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public Lease lease() {
        if (!isDone()) {
            throw new IllegalStateException("The acquire has not completed: resource=" + resource()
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

    /** {@return the last reported queue position, starting at 1, or 0 if not queued} */
    public int place() {
        return machine.queuePosition();
    }

    /**
     * Requests cancellation. A grant can win the race, so poll until done and call {@link #lease()}. Release any lease
     * that it returns; one granted from the queue was not renewed and expires within seconds.
     */
    public void cancel() {
        final boolean isOutermost = handles.thread().enter();
        try {
            machine.cancel();
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    LeaseMachine machine() {
        return machine;
    }

    /** Another acquire of the resource overlaps this one, and may receive the same grant. */
    void share() {
        isShared = true;
    }

    /** Whether the result is a lease that runs for the requested TTL. */
    boolean isGrantedInFull() {
        return machine.state() == LeaseMachine.State.GRANTED
                && !machine.response().mustRenew();
    }

    /** Cancels an acquire whose result no caller will receive. */
    void abandon() {
        isAbandoned = true;
        machine.abandon();
        // Nobody may poll this client for a while.
        if (!isDone()) {
            handles.link().cancelOnce(machine.command());
        }
        if (!isShared) {
            handles.abandoned().add(machine, tokenHighestBefore);
        }
    }

    /** Whether a caller waits for this acquire, and it is for the given resource. */
    boolean isAwaited(final String resource) {
        return !isAbandoned && !isDone() && resource().equals(resource);
    }
}
