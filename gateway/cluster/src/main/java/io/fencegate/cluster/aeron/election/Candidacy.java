package io.fencegate.cluster.aeron.election;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a member with a slow disk from nominating itself while the others may elect one of themselves. It still votes.
 * It does stand after three leader timeouts without a result, because it may have the only complete log.
 *
 * <p>It relies on {@code Election.canvass}, which nominates no member while another one is appointed. No upstream issue
 * is known.
 *
 * <p>Runs on the consensus thread.
 */
public final class Candidacy {
    private static final int LEADER_TIMEOUTS = 3;
    private static final int NOBODY = Integer.MAX_VALUE;

    /** A longer duty cycle has waited for the disk, and counts as only this long. */
    private static final long STEP_MAX_MS = 100;

    private final ConsensusModule.Context consensus;
    private final long delayMs;
    private boolean wasSlow;
    private long cycleMs;
    private long canvassedMs;

    /** Takes the leader timeout from the context, which it changes from now on. */
    public Candidacy(final ConsensusModule.Context consensus) {
        this.consensus = consensus;
        delayMs = LEADER_TIMEOUTS * TimeUnit.NANOSECONDS.toMillis(consensus.leaderHeartbeatTimeoutNs());
    }

    /** Called at the end of each duty cycle. A disk that recovers during an election counts as slow until its end. */
    public void onDutyCycle(final long electionState, final boolean isSlow, final long nowMs) {
        final boolean isCanvassing = electionState == ElectionState.CANVASS.code();
        wasSlow = isSlow || wasSlow && electionState != ElectionState.CLOSED.code();
        canvassedMs = isCanvassing ? canvassedMs + Math.min(nowMs - cycleMs, STEP_MAX_MS) : 0;
        cycleMs = nowMs;
        consensus.appointedLeaderId(wasSlow && canvassedMs < delayMs ? NOBODY : Aeron.NULL_VALUE);
    }
}
