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
    private long lastDutyCycles;
    private long lastApplied;
    private long unresponsiveMs;
    private long stalledMs;
    private long laggingMs;
    private boolean hasCaughtUp;

    ReadinessTracker(final MaintenanceConfig config) {
        lagLengthMax = config.lagLengthMax();
        lagMs = config.lagMs();
        stuckMs = config.stuckMs();
    }

    /** Records a sample of a node that is in an election or is not yet bootstrapped, and returns {@code JOINING}. */
    NodeState onJoining(final long nowMs) {
        lastMs = nowMs;
        unresponsiveMs = 0;
        stalledMs = 0;
        laggingMs = 0;
        hasCaughtUp = false;
        return NodeState.JOINING;
    }

    /**
     * Records a sample of a leader or follower.
     *
     * @param committed the commit position
     * @param applied the position up to which the service has applied the log
     * @param dutyCycles the service's number of duty cycles
     * @return {@code READY}, {@code LAGGING} or {@code STUCK}; {@code JOINING} until it has been within the lag limit
     */
    NodeState onJoined(final long nowMs, final long committed, final long applied, final long dutyCycles) {
        final long stepMs = Math.min(STEP_MAX_MS, Math.max(0, nowMs - lastMs));
        lastMs = nowMs;
        unresponsiveMs = dutyCycles == lastDutyCycles ? unresponsiveMs + stepMs : 0;
        stalledMs = applied == lastApplied && applied < committed ? stalledMs + stepMs : 0;
        laggingMs = committed - applied > lagLengthMax ? laggingMs + stepMs : 0;
        lastDutyCycles = dutyCycles;
        lastApplied = applied;
        hasCaughtUp |= committed - applied <= lagLengthMax;
        if (unresponsiveMs >= stuckMs || stalledMs >= stuckMs) {
            return NodeState.STUCK;
        }
        if (laggingMs >= lagMs) {
            return NodeState.LAGGING;
        }
        return hasCaughtUp ? NodeState.READY : NodeState.JOINING;
    }
}
