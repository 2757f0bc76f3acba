package io.fencegate.cluster.maintenance;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.client.ClusterException;
import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.LogPositions;
import io.fencegate.cluster.membership.MemberStatus;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.cluster.membership.MembershipTracker;
import io.fencegate.cluster.membership.MembershipTracker.Decision;
import io.fencegate.cluster.membership.MembershipTracker.SeedGoal;
import io.fencegate.cluster.membership.RollbackMark;
import io.fencegate.cluster.membership.StatusExchange;
import io.fencegate.cluster.progress.ProgressExchange;
import io.fencegate.cluster.progress.ProgressTracker;
import io.fencegate.cluster.progress.ProgressTracker.RaftState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.EpochClock;

/**
 * Does a node's background work. It exchanges statuses and progress with the other members, starts Raft once the node
 * may vote, and first copies the log if the node has none. It then requests snapshots, purges the log and publishes the
 * node's readiness.
 *
 * <p>Runs on the maintenance thread, except where a method states otherwise.
 */
public final class MaintenanceAgent implements Agent {
    private static final long READINESS_INTERVAL_MS = 20;
    private static final long FAST_TICK_MS = 100;

    private final MaintainedNode node;
    private final Aeron aeron;
    private final EpochClock clock;
    private final ServiceHooks service;
    private final NodeControl control;
    private final ErrorHandler errorHandler;
    private final MembershipTracker members;
    private final StatusExchange exchange;
    private final ProgressTracker progress;
    private final ProgressExchange announcements;
    private final LocalLog localLog;
    private final ReadinessTracker tracker;
    private final SnapshotTracker snapshots;
    private final MaintenanceCounters counters;
    private final BitSet membersTooOld = new BitSet();
    private Membership membership;
    private ConsensusCounters consensus;
    private LogCopy logCopy;
    private volatile LogPositions extent = LogPositions.EMPTY;
    private String lastReported = "";
    private boolean isRefused;
    private long foreignStatuses;
    private long nextReadinessCheckMs;
    private long nextTickMs;
    private volatile boolean hasBeenReady;
    private volatile NodeState readiness = NodeState.WAITING;

    /**
     * Creates the agent for a node whose driver and archive are running.
     *
     * @param aeron a dedicated client that uses a conductor invoker; closed with the agent
     * @param archive that client's archive session; closed with the agent
     * @param control starts the node's other components and receives the agent's events
     * @param errorHandler receives the errors of operations that will be retried
     */
    public MaintenanceAgent(
            final MaintainedNode node,
            final Aeron aeron,
            final AeronArchive archive,
            final EpochClock clock,
            final ServiceHooks service,
            final NodeControl control,
            final ErrorHandler errorHandler) {
        this.node = node;
        this.aeron = aeron;
        this.clock = clock;
        this.service = service;
        this.control = control;
        this.errorHandler = errorHandler;
        membership = Membership.read(node.cluster());
        members = new MembershipTracker(
                node.role(),
                node.memberId(),
                node.endpoints().size(),
                node.config().silenceMs(),
                node.config().logBudget());
        exchange = new StatusExchange(
                aeron,
                node.memberId(),
                service.featureLevel(),
                node.endpoints(),
                node.topology(),
                this::onStatus,
                errorHandler);
        progress = new ProgressTracker(node.cluster(), node.endpoints().size(), errorHandler);
        progress.onMembership(membership);
        announcements =
                new ProgressExchange(aeron, node.memberId(), node.endpoints(), node.topology(), progress::onMessage);
        localLog = new LocalLog(node.cluster().toFile(), archive);
        tracker = new ReadinessTracker(node.config());
        snapshots = new SnapshotTracker(node.config().snapshotLength());
        counters = new MaintenanceCounters(
                aeron, node.role(), node.memberId(), node.endpoints().size());
    }

    /** Samples the {@link #log()} of a node that starts Raft before the agent's thread. */
    public void readLog() {
        extent = localLog.read(LogPositions.NONE);
    }

    /** Records that the consensus module is running. Another thread may call this before the agent's thread starts. */
    public void onStarted(final ConsensusModule.Context module) {
        consensus = new ConsensusCounters(aeron.countersReader(), module);
        readiness = NodeState.JOINING;
    }

    /** Returns the result of the latest readiness check. Any thread may call this. */
    public NodeState readiness() {
        return readiness;
    }

    /** Returns whether any readiness check has succeeded. Any thread may call this. */
    public boolean hasBeenReady() {
        return hasBeenReady;
    }

    /** Returns the positions of the log and snapshots at the latest tick. Any thread may call this. */
    public LogPositions log() {
        return extent;
    }

    @Override
    public int doWork() {
        final long nowMs = clock.time();
        int work = aeron.conductorAgentInvoker().invoke();
        if (aeron.isClosed()) {
            // The client closes itself after a long pause, which unmaps the counters that are read below.
            throw new AgentTerminationException("the maintenance agent's Aeron client is closed");
        }
        work += announcements.poll(nowMs);
        if (progress.isRolledBack()) {
            // It sends no status, so the others count it as down.
            control.onOutdated(
                    RollbackMark.FINDING + (node.config().logBudget() == 0 ? MembershipTracker.MOVE_AWAY : ""));
            return work;
        }
        if (progress.isResponseDue()) {
            announcements.send(progress.announce(), nowMs);
        }
        work += exchange.poll();
        if (nowMs >= nextReadinessCheckMs) {
            nextReadinessCheckMs = nowMs + READINESS_INTERVAL_MS;
            work += checkReadiness(nowMs);
        }
        if (nowMs >= nextTickMs) {
            nextTickMs = nowMs + FAST_TICK_MS;
            work += tick(nowMs);
        }
        return work;
    }

    @Override
    public void onClose() {
        control.onTerminated();
        CloseHelper.closeAll(this::announceLastProgress, logCopy, exchange, localLog, aeron);
    }

    @Override
    public String roleName() {
        return node.role() + "-upkeep";
    }

    /** The media driver sends the message while the node's other components close. */
    private void announceLastProgress() {
        progress.onClose();
        if (!aeron.isClosed()) {
            announcements.send(progress.announce(), clock.time());
        }
    }

    private void onStatus(final MemberStatus status) {
        if (membership.state() == DirectoryState.MEMBER
                && MembershipTracker.isForeign(status, membership.initialIncarnations())) {
            foreignStatuses++;
        }
        final boolean isTooOld = exchange.isOfEarlierRelease(status.memberId(), service.featureLevelMin());
        membersTooOld.set(status.memberId(), isTooOld);
        // A bootstrap needs every member to report that it knows all others, so this prevents it on all of them.
        final boolean areEmpty = membership.state() == DirectoryState.EMPTY && status.state() == DirectoryState.EMPTY;
        if (areEmpty) {
            // The obstacle may depend on the value in this very status.
            reportBootstrapValue();
        }
        // The log of a later epoch begins with a state that only its founders have.
        if (!isTooOld
                && (!areEmpty
                        || node.topology().epoch() == 0
                                && service.bootstrapObstacle().isEmpty())) {
            members.onStatus(clock.time(), status);
        }
    }

    private void reportBootstrapValue() {
        service.onBootstrapValueOfAll(
                exchange.exchangeBootstrapValue(service.bootstrapValue(), service.isBootstrapped()));
    }

    private int checkReadiness(final long nowMs) {
        return consensus == null ? 0 : publishReadiness(readinessOfConsensus(nowMs));
    }

    private NodeState readinessOfConsensus(final long nowMs) {
        if (!consensus.isJoined() || !service.isBootstrapped()) {
            return tracker.onJoining(nowMs);
        }
        final long committed =
                Math.max(consensus.committed(), members.committed(nowMs, membership.initialIncarnations()));
        return tracker.onJoined(
                nowMs,
                committed,
                control.progress().positionApplied(),
                control.progress().dutyCycles());
    }

    private int tick(final long nowMs) {
        service.onMaintenanceTick();
        service.onFeatureLevelOfHeard(exchange.featureLevelOfHeard());
        reportBootstrapValue();
        control.onTick();
        final boolean isSnapshotUnderWay = consensus != null && !consensus.isNeutral();
        extent = localLog.read(consensus == null ? LogPositions.NONE : consensus.committed());
        final MemberStatus own = status();
        exchange.send(own);
        progress.onTick(
                nowMs,
                consensus == null ? null : new RaftState(extent.end(), localLog.lastTermId(), own.candidateTermId()));
        announcements.send(progress.announce(), nowMs);
        counters.publish(
                extent,
                snapshots.failures(),
                members.activeMembers(nowMs),
                control.progress().messages());
        counters.publishErrors(control.errors(), exchange.refused() + foreignStatuses, control.datagramsDropped());
        if (consensus == null) {
            return join(nowMs, own);
        }
        final boolean areAllActive = members.isComplete(nowMs, membership.initialIncarnations());
        service.onFeatureLevelOfAll(areAllActive ? exchange.featureLevelOfAll() : StatusExchange.FEATURE_LEVEL_INITIAL);
        if (areAllActive) {
            nextTickMs = nowMs + node.config().tickMs();
        }
        // A service that is still starting may be restoring its own state, which a restart of the node would abort.
        final String outdated = control.progress().dutyCycles() > 0 ? members.outdated(nowMs, own) : "";
        if (!outdated.isEmpty()) {
            control.onOutdated(outdated);
            return 0;
        }
        report(membersTooOld.isEmpty() ? members.loginMismatch(nowMs, own) : explainTooOld());
        return requestSnapshotIfDue(nowMs, isSnapshotUnderWay) + purge(nowMs, own);
    }

    private MemberStatus status() {
        return new MemberStatus(
                node.memberId(),
                membership.state(),
                membership.incarnation(),
                members.knownIncarnations(membership.incarnation()),
                membership.initialIncarnations(),
                localLog.candidateTermId(),
                extent,
                service.isLoginRequired());
    }

    private int join(final long nowMs, final MemberStatus own) {
        if (isRefused) {
            return 0;
        }
        if (!membersTooOld.isEmpty()) {
            isRefused = true;
            control.onRefused(explainTooOld());
            return 1;
        }
        if (logCopy != null) {
            return seed();
        }
        final Decision decision = members.decide(nowMs, own);
        switch (decision.step()) {
            case BOOTSTRAP -> storeMembership(DirectoryState.MEMBER, decision.initialIncarnations());
            case SEED -> {
                storeMembership(DirectoryState.SEEDING, decision.initialIncarnations());
                logCopy = new LogCopy(control.startCopy(), aeron.countersReader());
                publishReadiness(NodeState.SEEDING);
            }
            case AWAIT_SEED -> publishReadiness(NodeState.SEEDING);
            case WAIT -> publishReadiness(NodeState.WAITING);
            case START -> startIfCompared(nowMs);
            case REFUSE -> {
                isRefused = true;
                control.onRefused(decision.message());
                return 1;
            }
            case OUTDATED -> {
                isRefused = true;
                control.onOutdated(decision.message());
                return 1;
            }
            default -> throw new IllegalStateException("unexpected membership step: step=" + decision.step());
        }
        report(membership.state() == DirectoryState.EMPTY ? explainEmpty(decision) : decision.message());
        return 1;
    }

    private String explainTooOld() {
        final String held = service.featureLevelMin() > StatusExchange.FEATURE_LEVEL_INITIAL
                ? ", or that hold the feature level below " + service.featureLevelMin()
                : "";
        return "cannot run beside members of a release before 0.5.0" + held + ": members=" + membersTooOld
                + "; stop all members, upgrade them, and start them";
    }

    private String explainEmpty(final Decision decision) {
        final String obstacle = decision.step() == MembershipTracker.Step.WAIT ? service.bootstrapObstacle() : "";
        return obstacle.isEmpty() ? decision.message() : obstacle;
    }

    private void storeMembership(final DirectoryState state, final List<Long> initialIncarnations) {
        membership = membership.with(state, initialIncarnations);
        progress.onMembership(membership);
        membership.write(node.cluster());
    }

    private int seed() {
        final SeedGoal goal = members.seedGoal(membership.incarnation());
        if (goal == null) {
            report("is copying the log and waiting for all members to acknowledge that it has rejoined: unaware="
                    + members.unaware(membership.incarnation()));
            return 0;
        }
        // A further query may have fetched a snapshot that is newer than the statuses.
        if (!logCopy.hasReached(Math.max(goal.logEnd(), extent.snapshotNewest()))) {
            return 0;
        }
        if (node.topology().epoch() > 0 && extent.snapshotNewest() < 0) {
            report("is copying the log and waiting for the leader's first snapshot");
            logCopy.querySoon(clock.time());
            return 0;
        }
        if (service.stepsDownAtLaterVote() && localLog.lastTermId() < goal.candidateTermId()) {
            report("is copying the log and waiting for the log of term " + goal.candidateTermId()
                    + " or later, because a member has voted in that term");
            logCopy.querySoon(clock.time());
            return 0;
        }
        logCopy.close();
        logCopy = null;
        forbidVotes(goal.candidateTermId());
        storeMembership(DirectoryState.MEMBER, membership.initialIncarnations());
        report("has copied the log: logEnd=" + goal.logEnd());
        return 1;
    }

    /** Prevents votes up to this term, because the node may have cast them before it lost its directory. */
    private void forbidVotes(final long candidateTermId) {
        try (NodeStateFile votes = new NodeStateFile(node.cluster().toFile(), true, node.fileSyncLevel())) {
            votes.proposeMaxCandidateTermId(candidateTermId, extent.end(), clock.time());
        } catch (final IOException unwritable) {
            throw new UncheckedIOException("cannot store the term of the last vote", unwritable);
        }
    }

    private void startIfCompared(final long nowMs) {
        final IntPredicate isPeer = member -> members.isPeer(member, nowMs, membership.initialIncarnations());
        if (progress.mayStart(nowMs, isPeer)) {
            onStarted(control.startConsensus(aeron.conductorAgentInvoker()::invoke));
        }
    }

    private int requestSnapshotIfDue(final long nowMs, final boolean isUnderWay) {
        if (!consensus.isLeader() || !consensus.isJoined()) {
            snapshots.onFollowing();
            return 0;
        }
        if (snapshots.isFailed(nowMs, extent.snapshotNewest(), isUnderWay)) {
            errorHandler.onError(new ClusterException("a requested snapshot did not complete: member=" + node.memberId()
                    + " newest=" + extent.snapshotNewest() + " failed=" + snapshots.failures()));
        }
        final boolean isDue =
                snapshots.isDue(nowMs, extent.committed(), extent.snapshotNewest(), members.isSeedWanted(nowMs));
        if (isDue && service.isPermanent(extent.snapshotNewest()) && consensus.trySnapshot()) {
            snapshots.onRequested(nowMs, extent.committed());
            return 1;
        }
        return 0;
    }

    private int purge(final long nowMs, final MemberStatus own) {
        final long limit = members.purgeLimit(nowMs, own);
        return limit > 0 && localLog.purge(limit) > 0 ? 1 : 0;
    }

    private int publishReadiness(final NodeState state) {
        if (state == readiness && counters.isPublished(state)) {
            return 0;
        }
        counters.publishReadiness(state);
        hasBeenReady |= state == NodeState.READY;
        readiness = state;
        return 1;
    }

    private void report(final String message) {
        final String text = exchange.refused() == 0 || message.isEmpty()
                ? message
                : message + "; received status messages from an unrecognised sender: check " + node.role()
                        + ".members and --node";
        if (!text.equals(lastReported)) {
            lastReported = text;
            if (!text.isEmpty()) {
                control.onProgress("member " + node.memberId() + " " + text);
            }
        }
    }
}
