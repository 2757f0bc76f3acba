package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.aeron.ClusterInternals;
import java.util.Arrays;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/**
 * Extends the leader timeout from the end of an election until the new term's first commit.
 *
 * <p>A new leader adds each client session's publication with a blocking call, and neither sends nor receives heartbeats
 * meanwhile. With enough sessions or load that takes longer than the timeout. Every leader is then deposed, and since a session
 * expires only under a leader, the cluster never recovers.
 *
 * <p>A member also waits for its disk at the start of a term and during a snapshot. While this member's syncs are slow,
 * the others' may be too, so the timeout is extended by four of them.
 *
 * <p>After a resize, the members start their other components and take all clients back at once, in code that is not
 * compiled yet. An election would only repeat that work, so a founder's timeout is longer for its first 30 s.
 *
 * <p>{@link FailedJoins} extends it for a follower that has not managed to join a leader in time, and {@link Stalls}
 * while hosts are overloaded.
 *
 * <p>It relies on {@code SessionManager.prepareSessionsForNewTerm}. {@code ConsensusModuleAgent} keeps its timeout in a
 * final field, so this postpones the private times from which that counts. No upstream issue is known.
 *
 * <p>Runs on the consensus thread, except for {@link #attach}.
 */
public final class NewTermTimeouts {
    /** On an overloaded host, the blocking calls for a few sessions take seconds. */
    private static final long TERM_START_EXTENSION_MS = 10_000;

    /** A session takes a few milliseconds on an idle host. */
    private static final long EXTENSION_PER_SESSION_MS = 50;

    private static final int SYNCS_PER_TIMEOUT = 4;
    private static final long FOUNDING_MS = 30_000;
    private static final long FOUNDING_EXTENSION_NS = TimeUnit.SECONDS.toNanos(4);

    private final ConsensusModule.Context consensus;
    private final long configuredNs;
    private final long foundingEndMs;
    private final FailedJoins joins;
    private final Stalls stalls;
    private volatile Agent agent;
    private boolean wasElecting;
    private long overloadNs;
    private long termStartExtensionNs;
    private long termStartPosition;
    private long termStartMs;

    /**
     * Aeron's private state.
     *
     * @param heartbeat when a follower last received one, or a leader last sent one
     * @param catchUp when a follower's log last grew
     * @param reports when each member last reported its position
     */
    private record Agent(
            PostponedTime heartbeat, PostponedTime catchUp, PostponedTime[] reports, Collection<?> sessions) {
        void extendTimeout(final long extensionNs, final boolean isFollowing) {
            heartbeat.postpone(isFollowing ? extensionNs : 0);
            catchUp.postpone(extensionNs);
            for (final PostponedTime report : reports) {
                report.postpone(extensionNs);
            }
        }
    }

    /**
     * Takes the context with which the consensus module will be launched.
     *
     * @param isFounding whether this start begins the log of a resized cluster
     */
    public NewTermTimeouts(final ConsensusModule.Context consensus, final boolean isFounding) {
        this.consensus = consensus;
        foundingEndMs = isFounding ? consensus.clusterClock().timeMillis() + FOUNDING_MS : Long.MIN_VALUE;
        configuredNs = consensus.leaderHeartbeatTimeoutNs();
        joins = new FailedJoins(configuredNs, consensus.clusterClock());
        stalls = new Stalls(configuredNs, consensus.leaderHeartbeatIntervalNs(), consensus.clusterClock());
    }

    /** Applies to the module's elections from now on. The first one needs no extension, because it closes all sessions. */
    public void attach(final ConsensusModule module) {
        final ClusterInternals internals = ClusterInternals.of(module);
        agent = new Agent(
                new PostponedTime(internals.heartbeatTime()),
                new PostponedTime(internals.catchUpTime()),
                Arrays.stream(internals.members())
                        .map(ClusterInternals::reportTime)
                        .map(PostponedTime::new)
                        .toArray(PostponedTime[]::new),
                internals.sessions());
    }

    /** Called at the end of each duty cycle, with the duration of a sync if the disk is slow, and otherwise 0. */
    public void onDutyCycle(final long electionState, final long slowSyncNs, final long nowMs) {
        final boolean isElecting = electionState != ElectionState.CLOSED.code();
        if (wasElecting && !isElecting && agent != null) {
            extend(nowMs);
        }
        wasElecting = isElecting;
        joins.onDutyCycle(ElectionState.get(electionState));
        final boolean isFollowing = agent != null
                && !isElecting
                && consensus.clusterNodeRoleCounter().get() == Cluster.Role.FOLLOWER.code();
        // A new leader is silent while it takes over the sessions, whatever its load.
        final boolean expectsHeartbeats = isFollowing && termStartExtensionNs == 0;
        stalls.onDutyCycle(
                ElectionState.get(electionState),
                expectsHeartbeats ? agent.heartbeat().eventNs() : Stalls.NO_HEARTBEAT);
        overloadNs = Math.max(nowMs < foundingEndMs ? FOUNDING_EXTENSION_NS : 0, stalls.extensionNs());
        final long loadExtensionNs = SYNCS_PER_TIMEOUT * slowSyncNs + overloadNs + joins.extensionNs();
        // Only an election reads the timeout from the context.
        consensus.leaderHeartbeatTimeoutNs(configuredNs + loadExtensionNs);
        if (termStartExtensionNs > 0 && (isElecting || hasTermCommitted() || hasExtendedTimeoutPassed(nowMs))) {
            termStartExtensionNs = 0;
        }
        if (agent != null) {
            agent.extendTimeout(loadExtensionNs + termStartExtensionNs, isFollowing);
        }
    }

    /** Returns the part of the extension that is for a busy host. */
    public long overloadNs() {
        return overloadNs;
    }

    private void extend(final long nowMs) {
        final RecordingLog.Entry term = consensus
                .recordingLog()
                .findTermEntry(consensus.leadershipTermIdCounter().get());
        final long extensionMs = TERM_START_EXTENSION_MS + agent.sessions().size() * EXTENSION_PER_SESSION_MS;
        termStartExtensionNs = TimeUnit.MILLISECONDS.toNanos(extensionMs);
        termStartPosition = term == null ? consensus.commitPositionCounter().get() : term.termBaseLogPosition;
        termStartMs = nowMs;
    }

    private boolean hasExtendedTimeoutPassed(final long nowMs) {
        return TimeUnit.MILLISECONDS.toNanos(nowMs - termStartMs)
                > consensus.leaderHeartbeatTimeoutNs() + termStartExtensionNs;
    }

    /** It is true at once for a member that rejoins a term, so that an idle cluster does not leave it extended. */
    private boolean hasTermCommitted() {
        return consensus.commitPositionCounter().get() > termStartPosition;
    }
}
