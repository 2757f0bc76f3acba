package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects a node that hangs inside one step of an election, while it joins a log or leaves one. If a log closes after the
 * consensus module has subscribed to it but before the service has, the service waits for it forever, and the consensus
 * module waits for the service. The archive closes a replay to which a starved node has not subscribed in time.
 *
 * <p>{@code ConsensusModuleAgent.awaitServicesReady} has no timeout, and nor have its waits for the archive. No upstream
 * issue is known for that. Aeron removes two causes: a service whose subscription fails never tries again
 * (<a href="https://github.com/aeron-io/aeron/pull/2150">pull request 2150</a>), and an error of the archive does not end
 * a wait (commit de052cbea5). <a href="https://github.com/aeron-io/aeron/issues/1923">Issue 1923</a> has another.
 */
public final class JoinWatchdog {
    static final long TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    /** For the steps that wait for several syncs in a row. */
    static final long SYNCING_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(30);

    /** A longer gap between two checks is a pause of the whole process, and counts as only this long. */
    private static final long STEP_MAX_MS = TimeUnit.SECONDS.toMillis(2);

    private static final long UNWATCHED = Long.MAX_VALUE;

    /** It is 0 while the module loads its snapshot. */
    private final AtomicLong cycles = new AtomicLong();

    private long checkedCycle;
    private long checkedMs;
    private long blockedMs;

    /** Called by the consensus thread at the end of each duty cycle. A first step that keeps failing counts as one. */
    public void onDutyCycle(final long electionState) {
        if (electionState != ElectionState.INIT.code()) {
            cycles.setRelease(cycles.getPlain() + 1);
        }
    }

    /**
     * Returns whether one step has lasted too long. Called by the maintenance thread on each tick.
     *
     * @param state the election's present state, because an election can begin and block in one duty cycle
     */
    public boolean isStuck(final ElectionState state, final long nowMs) {
        final long cycle = cycles.getAcquire();
        final long timeoutMs = timeoutMs(state);
        final boolean isBlocked = timeoutMs != UNWATCHED && cycle != 0 && cycle == checkedCycle;
        blockedMs = isBlocked ? blockedMs + Math.min(nowMs - checkedMs, STEP_MAX_MS) : 0;
        checkedCycle = cycle;
        checkedMs = nowMs;
        return blockedMs >= timeoutMs;
    }

    private static long timeoutMs(final ElectionState state) {
        return switch (state) {
            case FOLLOWER_LOG_AWAIT, FOLLOWER_CATCHUP_AWAIT, FOLLOWER_REPLAY, LEADER_REPLAY -> TIMEOUT_MS;
            case INIT, LEADER_INIT -> SYNCING_TIMEOUT_MS;
            default -> UNWATCHED;
        };
    }
}
