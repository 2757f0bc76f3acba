package io.fencegate.client.lease;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.session.lease.AcquireSession;
import io.fencegate.client.session.lease.LeaseCommand;

/**
 * An acquire in progress. It advances as the client is polled, and survives reconnects, leader changes and sequencer
 * restarts. The client keeps its place in the queue.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class PendingLease implements LeaseTask {
    private final LeaseEngine engine;
    private final AcquireSession session;
    private FencegateException unreachable;
    private boolean isAbandoned;
    private boolean isShared;

    PendingLease(final LeaseEngine engine, final LeaseCommand acquire) {
        this.engine = engine;
        this.session =
                new AcquireSession(acquire, engine.requestIds(), engine.times().callTimeoutNs());
    }

    /** Internal: called by the client in each duty cycle. */
    @Override
    public int work(final long realNs, final long nowNs) {
        int workCount = 0;
        boolean isGoingOn = !session.isDone();
        while (isGoingOn) {
            final AcquireSession.State before = session.state();
            final LeaseCommand next = session.next(nowNs);
            if (next != null) {
                engine.begin(next);
            }
            isGoingOn = session.state() != before && !session.isDone();
            workCount += session.state() == before ? 0 : 1;
        }
        if (session.isDone()) {
            engine.session().forget(session.acquire());
            if (session.state() == AcquireSession.State.GRANTED && !isAbandoned) {
                engine.abandoned().onDelivered(session.grant().token());
            }
            if (session.state() == AcquireSession.State.TIMED_OUT && unreachable == null) {
                unreachable = engine.unreachable(session.acquire());
            }
        }
        return workCount;
    }

    /** Internal: whether the client can stop polling this task. */
    @Override
    public boolean isOver() {
        return session.isDone();
    }

    /** {@return whether the acquire has succeeded or failed} */
    public boolean isDone() {
        return session.isDone();
    }

    /**
     * Returns the result without blocking.
     *
     * @return the granted lease
     * @throws IllegalStateException if {@link #isDone()} is false
     * @throws io.fencegate.client.error.DeniedException if another client holds the lease and the wait was zero
     * @throws io.fencegate.client.error.WaitTimedOutException if the lease did not become free in time
     * @throws WaitCancelledException if the acquire was cancelled
     * @throws io.fencegate.client.error.LeaseLostException if the lease was granted but ended before this client
     *     learned of it
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public Lease lease() {
        final LeaseCommand acquire = session.acquire();
        return switch (session.state()) {
            case GRANTED -> new Lease(session.grant(), session.outcome().remainingMs(), session.firstSentNs());
            case REFUSED ->
                throw Outcomes.refusal(acquire.resource(), acquire.answer().token(), session.outcome());
            case CANCELLED -> throw new WaitCancelledException(acquire.resource());
            case TIMED_OUT -> throw unreachable;
            default ->
                throw new IllegalStateException("The acquire has not completed: resource=" + acquire.resource()
                        + ". Poll the client until isDone() returns true.");
        };
    }

    /** {@return the resource name} */
    public String resource() {
        return session.acquire().resource();
    }

    /** {@return the last reported queue position, starting at 1, or 0 if not queued} */
    public int place() {
        return session.isDone() ? 0 : session.acquire().answer().place();
    }

    /**
     * Requests cancellation. A grant can win the race, so poll until done and call {@link #lease()}. Release any lease
     * that it returns; one granted from the queue was not renewed and expires within seconds.
     */
    public void cancel() {
        final boolean isOutermost = engine.thread().enter();
        try {
            session.giveUp();
        } finally {
            engine.thread().exit(isOutermost);
        }
    }

    AcquireSession session() {
        return session;
    }

    /** Another acquire of the resource overlaps this one, and may receive the same grant. */
    void share() {
        isShared = true;
    }

    /** Whether it ended with a lease that runs for the TTL that was asked for. */
    boolean isGrantedInFull() {
        return session.state() == AcquireSession.State.GRANTED
                && !session.outcome().mustRenew();
    }

    /** No caller will receive the outcome. */
    void abandon(final long tokenHighestBefore) {
        isAbandoned = true;
        session.giveUp();
        // Nobody may poll this client for a while.
        farewell();
        if (!isShared) {
            engine.abandoned().add(this, tokenHighestBefore);
        }
    }

    boolean isAbandoned() {
        return isAbandoned;
    }

    void farewell() {
        if (session.mayWait()) {
            engine.farewell(LeaseCommand.cancelWait(engine.requestIds().next(), session.acquire()));
        }
    }
}
