package io.fencegate.cluster.maintenance;

import io.fencegate.cluster.config.MaintenanceConfig;

/**
 * Derives a node's readiness from samples of its progress. The interval between two samples counts as at most
 * {@link #STEP_MAX_MS}, so a pause of the whole process is not mistaken for a stuck service. All times are from a
 * monotonic clock.
 *
 * <p>Not thread-safe.
 */
final class ReadinessTracker {
    static final long STEP_MAX_MS = 250;

    private final long lagLengthMax;
    private final long lagMs;
    private final long stuckMs;
    private long lastMs;
    private long lastBeats;
    private long lastApplied;
    private long speechlessMs;
    private long motionlessMs;
    private long behindMs;

    ReadinessTracker(final MaintenanceConfig config) {
        lagLengthMax = config.lagLengthMax();
        lagMs = config.lagMs();
        stuckMs = config.stuckMs();
    }

    /** Records a sample of a node that is in an election or is not yet bootstrapped, and returns {@code JOINING}. */
    NodeState onJoining(final long nowMs) {
        lastMs = nowMs;
        speechlessMs = 0;
        motionlessMs = 0;
        behindMs = 0;
        return NodeState.JOINING;
    }

    /**
     * Records a sample of a leader or follower.
     *
     * @param committed the commit position
     * @param applied the position up to which the service has applied the log
     * @param beats the service's number of duty cycles
     * @return {@code READY}, {@code LAGGING} or {@code STUCK}
     */
    NodeState onJoined(final long nowMs, final long committed, final long applied, final long beats) {
        final long stepMs = Math.min(STEP_MAX_MS, Math.max(0, nowMs - lastMs));
        lastMs = nowMs;
        speechlessMs = beats == lastBeats ? speechlessMs + stepMs : 0;
        motionlessMs = applied == lastApplied && applied < committed ? motionlessMs + stepMs : 0;
        behindMs = committed - applied > lagLengthMax ? behindMs + stepMs : 0;
        lastBeats = beats;
        lastApplied = applied;
        if (speechlessMs >= stuckMs || motionlessMs >= stuckMs) {
            return NodeState.STUCK;
        }
        return behindMs >= lagMs ? NodeState.LAGGING : NodeState.READY;
    }
}
