package io.fencegate.client.lease;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.session.heal.HealSession;
import io.fencegate.client.session.heal.HealState;
import io.fencegate.client.session.lease.LeaseCommand;

/**
 * A heal in progress. It advances as the client is polled, and survives reconnects, leader changes and sequencer
 * restarts.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class PendingHeal implements LeaseTask {
    private final LeaseEngine engine;
    private final HealSession session;
    private FencegateException unreachable;

    PendingHeal(final LeaseEngine engine, final HealSession session) {
        this.engine = engine;
        this.session = session;
    }

    /** Internal: called by the client in each duty cycle. */
    @Override
    public int work(final long realNs, final long nowNs) {
        final HealState before = session.state();
        final LeaseCommand next = session.next();
        if (next != null) {
            if (session.state() == HealState.ACQUIRING) {
                engine.onAcquire(resource());
            }
            engine.begin(next);
        }
        if (session.state() == HealState.HEALED) {
            engine.abandoned().onDelivered(session.grant().token());
        }
        if (session.state() == HealState.TIMED_OUT && unreachable == null) {
            unreachable = engine.unreachable(session.command());
        }
        return next == null && session.state() == before ? 0 : 1;
    }

    /** Internal: whether the client can stop polling this task. */
    @Override
    public boolean isOver() {
        return session.isDone();
    }

    /** {@return whether the heal has succeeded or failed} */
    public boolean isDone() {
        return session.isDone();
    }

    /**
     * Returns the result without blocking.
     *
     * @return the new lease, with a token above the fence
     * @throws IllegalStateException if {@link #isDone()} is false
     * @throws LeaseLostException if the lease is no longer held
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refused; {@code BAD_SEAL} means that it
     *     could not verify the proof, and the old lease remains
     * @throws io.fencegate.client.error.NotReachableException if a command timed out; the old lease may have been
     *     released
     */
    public Lease lease() {
        final LeaseCommand last = session.command();
        return switch (session.state()) {
            case HEALED ->
                new Lease(
                        session.grant(),
                        last.answer().remainingMs(),
                        last.pace().firstSentNs());
            case LOST -> throw new LeaseLostException(session.loss());
            case REFUSED -> throw Outcomes.refusal(resource(), session.refused().token(), last.answer());
            case TIMED_OUT -> throw unreachable;
            default ->
                throw new IllegalStateException("The heal has not completed: resource=" + resource()
                        + ". Poll the client until isDone() returns true.");
        };
    }

    /** {@return the resource name} */
    public String resource() {
        return session.refused().resource();
    }

    /** Whether the old lease may be gone, so that stopping now could lose the ticket of the new one. */
    boolean isCommitted() {
        return session.state() != HealState.DESCRIBING && session.state() != HealState.RAISING;
    }

    LeaseCommand command() {
        return session.command();
    }
}
