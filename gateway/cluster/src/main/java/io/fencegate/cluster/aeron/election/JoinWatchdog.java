package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects a node that hangs while joining a leader's log, or a replay of its own. If that log closes after the consensus
 * module has subscribed to it but before the service has, the service waits for it forever, and the consensus module
 * waits for the service. The archive closes a replay to which a starved node has not subscribed in time.
 *
 * <p>{@code ConsensusModuleAgent.awaitServicesReady} has no timeout. No upstream issue is known for this case;
 * <a href="https://github.com/aeron-io/aeron/issues/1923">Aeron issue 1923</a> has another cause of the same wait.
 */
public final class JoinWatchdog {
    static final long TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    /** A longer gap between two checks is a pause of the whole process, and counts as only this long. */
    private static final long STEP_MAX_MS = TimeUnit.SECONDS.toMillis(2);

    private static final long NOT_JOINING = 0;

    private final AtomicLong joiningCycle = new AtomicLong(NOT_JOINING);
    private long cycles;
    private long checkedCycle;
    private long checkedMs;
    private long blockedMs;

    /** Called by the consensus thread at the end of each duty cycle. */
    public void onDutyCycle(final long electionState) {
        if (electionState == ElectionState.FOLLOWER_LOG_AWAIT.code()
                || electionState == ElectionState.FOLLOWER_CATCHUP_AWAIT.code()
                || electionState == ElectionState.FOLLOWER_REPLAY.code()
                || electionState == ElectionState.LEADER_REPLAY.code()) {
            joiningCycle.setRelease(++cycles);
        } else if (joiningCycle.getPlain() != NOT_JOINING) {
            joiningCycle.setRelease(NOT_JOINING);
        }
    }

    /** Returns whether one duty cycle of a join has lasted too long. Called by the maintenance thread on each tick. */
    public boolean isStuck(final long nowMs) {
        final long cycle = joiningCycle.getAcquire();
        final boolean isBlocked = cycle != NOT_JOINING && cycle == checkedCycle;
        blockedMs = isBlocked ? blockedMs + Math.min(nowMs - checkedMs, STEP_MAX_MS) : 0;
        checkedCycle = cycle;
        checkedMs = nowMs;
        return blockedMs >= TIMEOUT_MS;
    }
}
