package io.fencegate.client.lease;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;

/**
 * A release in progress. It advances as the client is polled, and survives reconnects, leader changes and sequencer
 * restarts.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class PendingRelease implements LeaseTask {
    private final LeaseEngine engine;
    private final Grant grant;
    private final LeaseCommand release;
    private FencegateException unreachable;

    PendingRelease(final LeaseEngine engine, final Grant grant, final LeaseCommand release) {
        this.engine = engine;
        this.grant = grant;
        this.release = release;
    }

    /** Internal: called by the client in each duty cycle. */
    @Override
    public int work(final long realNs, final long nowNs) {
        if (release.isTimedOut() && unreachable == null) {
            unreachable = engine.unreachable(release);
        }
        return 0;
    }

    /** Internal: whether the client can stop polling this task. */
    @Override
    public boolean isOver() {
        return release.isDone();
    }

    /** {@return whether the release has succeeded or failed} */
    public boolean isDone() {
        return release.isDone();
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
            throw new IllegalStateException("The release has not completed: resource=" + grant.resource()
                    + ". Poll the client until isDone() returns true.");
        }
        if (release.isTimedOut()) {
            throw unreachable == null ? engine.unreachable(release) : unreachable;
        }
        Outcomes.check(grant, release.answer(), LeaseVerdict.RELEASED);
    }
}
