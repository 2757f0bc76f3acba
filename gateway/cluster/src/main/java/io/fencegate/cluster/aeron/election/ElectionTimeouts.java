package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.fencegate.cluster.aeron.ClusterInternals;
import java.util.concurrent.TimeUnit;

/**
 * Starts an election again when it makes no progress in a state for which Aeron has no timeout. A member ignores vote
 * requests and other leaders in those states, so it can leave a majority without a leader.
 *
 * <p>A follower that waits for its leader's commit position canvasses again after one leader timeout, and a leader that
 * is alive then announces itself again. <a href="https://github.com/aeron-io/aeron/pull/2272">Aeron pull request
 * 2272</a> adds a timeout to that wait. No upstream issue is known for the other states.
 *
 * <p>Runs on the consensus thread, except for {@link #attach}. Allocates only to restart an election.
 */
public final class ElectionTimeouts {
    static final long STALL_MIN_MS = TimeUnit.SECONDS.toMillis(30);

    /** A winner must outlast a follower whose timeout {@link FailedJoins} has doubled three times. */
    private static final int LEADER_TIMEOUTS_PER_STALL = 16;

    /** A longer duty cycle has waited for the disk or the service, and counts as only this long. */
    private static final long STEP_MAX_MS = 1000;

    private final ConsensusModule.Context consensus;
    private volatile ClusterInternals agent;
    private ElectionState last = ElectionState.CLOSED;
    private long lastProgress;
    private long cycleMs;
    private long stalledMs;

    /** Takes the context with which the consensus module will be launched. */
    public ElectionTimeouts(final ConsensusModule.Context consensus) {
        this.consensus = consensus;
    }

    /** Applies to the module's elections from now on. */
    public void attach(final ConsensusModule module) {
        agent = ClusterInternals.of(module);
    }

    /** Called at the end of each duty cycle. It may change the election's state. */
    public void onDutyCycle(final long nowMs) {
        final ElectionState state =
                ElectionState.get(consensus.electionStateCounter().get());
        if (agent == null || !lacksTimeout(state)) {
            last = ElectionState.CLOSED;
            return;
        }
        final long progress = progress(state);
        if (state != last || progress > lastProgress) {
            last = state;
            lastProgress = progress;
            stalledMs = 0;
        } else {
            stalledMs += Math.min(nowMs - cycleMs, STEP_MAX_MS);
        }
        cycleMs = nowMs;
        if (stalledMs >= timeoutMs(state)) {
            agent.restartElection(consensus.clusterClock().timeNanos(), new ClusterEvent("no progress in " + state));
            last = ElectionState.CLOSED;
        }
    }

    /** A canvass has none either, but there a member votes, and follows any leader. */
    private static boolean lacksTimeout(final ElectionState state) {
        return switch (state) {
            // A winner waits for a majority, which may be dead or follow another leader.
            case LEADER_LOG_REPLICATION, LEADER_READY -> true;
            // A replay may never connect, or wait for a snapshot that the service does not take.
            case LEADER_REPLAY, FOLLOWER_REPLAY -> true;
            // Aeron's timeout stops counting once the replication has ended, even if nothing was recorded.
            case FOLLOWER_LOG_REPLICATION -> true;
            // Aeron's timeout does not count during a snapshot.
            case FOLLOWER_CATCHUP -> true;
            // The leader's log may have the session ID that stands for none.
            case FOLLOWER_LOG_INIT -> true;
            case INIT,
                    CANVASS,
                    NOMINATE,
                    CANDIDATE_BALLOT,
                    FOLLOWER_BALLOT,
                    LEADER_INIT,
                    FOLLOWER_CATCHUP_INIT,
                    FOLLOWER_CATCHUP_AWAIT,
                    FOLLOWER_LOG_AWAIT,
                    FOLLOWER_READY,
                    CLOSED -> false;
        };
    }

    /** Returns a number that grows whenever what the state waits for comes closer. */
    private long progress(final ElectionState state) {
        return switch (state) {
            case LEADER_LOG_REPLICATION, LEADER_READY -> sumOfReportedPositions();
            case FOLLOWER_LOG_REPLICATION ->
                agent.electionAppendPosition()
                        + Math.min(agent.electionAppendPosition(), agent.electionCommitPosition());
            default -> consensus.commitPositionCounter().get();
        };
    }

    private long sumOfReportedPositions() {
        long sum = 0;
        for (final ClusterMember member : agent.members()) {
            sum += member.logPosition();
        }
        return sum;
    }

    private long timeoutMs(final ElectionState state) {
        final long leaderTimeoutMs = TimeUnit.NANOSECONDS.toMillis(consensus.leaderHeartbeatTimeoutNs());
        return state == ElectionState.FOLLOWER_REPLAY && !agent.isElectionReplaying()
                ? leaderTimeoutMs
                : Math.max(STALL_MIN_MS, LEADER_TIMEOUTS_PER_STALL * leaderTimeoutMs);
    }
}
