package io.aeron.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Counter;
import io.aeron.FragmentAssembler;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.service.Cluster;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.UnsafeApi;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.CountedErrorHandler;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;

/**
 * Runs Aeron's own election for member 0 of three, in term 0, with a manual clock and without a media driver. It is in
 * Aeron's package because the election is package-private. What the member sends is dropped, and its errors are thrown.
 */
public final class ElectionFixture implements AutoCloseable {
    public static final int MEMBERS = 3;
    public static final long ELECTION_TIMEOUT_MS = 250;
    public static final long LEADER_TIMEOUT_MS = 600;

    private static final long HEARTBEAT_INTERVAL_MS = 100;
    private static final long LEADER_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(LEADER_TIMEOUT_MS);
    private static final int COUNTERS_MAX = 8;

    private final CountersManager counters = new CountersManager(
            new UnsafeBuffer(ByteBuffer.allocateDirect(COUNTERS_MAX * CountersManager.METADATA_LENGTH)),
            new UnsafeBuffer(ByteBuffer.allocateDirect(COUNTERS_MAX * CountersManager.COUNTER_LENGTH)));
    private final ConsensusModule.Context context = new ConsensusModule.Context();
    private final ClusterMember[] members = ClusterMember.parse(IntStream.range(0, MEMBERS)
            .mapToObj(id -> id + ",localhost:0".repeat(5))
            .collect(Collectors.joining("|")));
    private final RecordingLog recordingLog;

    /** Its constructor needs a media driver, so only the fields that an election reads are set. */
    private final ConsensusModuleAgent agent =
            (ConsensusModuleAgent) UnsafeApi.allocateInstance(ConsensusModuleAgent.class);

    private final ConsensusAdapter adapter = new ConsensusAdapter(null, agent);
    private Election election;
    private long nowMs;

    /** Creates a member that leads term 0. */
    public ElectionFixture(final Path directory) throws IOException {
        recordingLog = new RecordingLog(directory.toFile(), true);
        recordingLog.appendTerm(0, 0, 0, 0);
        context.clusterMemberId(0)
                .clusterClock(() -> nowMs)
                .epochClock(() -> nowMs)
                .threadFactory(Thread::new)
                .electionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(ELECTION_TIMEOUT_MS))
                .electionStatusIntervalNs(Long.MAX_VALUE)
                .appVersionValidator(AppVersionValidator.SEMANTIC_VERSIONING_VALIDATOR)
                .electionStateCounter(newCounter())
                .leaderHeartbeatTimeoutNs(LEADER_TIMEOUT_NS)
                .leaderHeartbeatIntervalNs(TimeUnit.MILLISECONDS.toNanos(HEARTBEAT_INTERVAL_MS))
                .clusterNodeRoleCounter(newCounter())
                .leadershipTermIdCounter(newCounter())
                .electionCounter(newCounter())
                .commitPositionCounter(newCounter())
                .countedErrorHandler(new CountedErrorHandler(LangUtil::rethrowUnchecked, newCounter()))
                .recordingLog(recordingLog)
                .nodeStateFile(new NodeStateFile(directory.toFile(), true, 0));
        set(agent, "ctx", context);
        set(agent, "consensusAdapter", adapter);
        set(agent, "clusterClock", context.clusterClock());
        set(agent, "clusterRoleCounter", context.clusterNodeRoleCounter());
        set(agent, "clusterMemberByIdMap", new Int2ObjectHashMap<ClusterMember>());
        set(agent, "commitPosition", context.commitPositionCounter());
        set(agent, "recordingLog", recordingLog);
        set(agent, "recoveryPlan", new RecordingLog.RecoveryPlan(0, 0, 0, 0, new ArrayList<>(), null));
        agent.role(Cluster.Role.LEADER);
    }

    public ConsensusModule.Context context() {
        return context;
    }

    public boolean isLeader() {
        return agent.role() == Cluster.Role.LEADER;
    }

    public ElectionState state() {
        return ElectionState.get(context.electionStateCounter());
    }

    public void advance(final long millis) {
        nowMs += millis;
    }

    /** Returns a module around the member, with that many client sessions. */
    public ConsensusModule module(final int sessions) {
        final Object sessionManager = UnsafeApi.allocateInstance(SessionManager.class);
        set(sessionManager, "sessions", new ArrayList<>(Collections.nCopies(sessions, null)));
        set(agent, "sessionManager", sessionManager);
        set(agent, "activeMembers", members);
        final ConsensusModule module = (ConsensusModule) UnsafeApi.allocateInstance(ConsensusModule.class);
        set(module, "conductor", agent);
        return module;
    }

    /** Asks the context for the member's thread, as a launch does before the first duty cycle, but does not start it. */
    public void createThread() {
        context.threadFactory()
                .newThread(new AgentRunner(NoOpIdleStrategy.INSTANCE, LangUtil::rethrowUnchecked, null, agent));
    }

    /** Makes it a follower of member 1. */
    public void follow() {
        agent.role(Cluster.Role.FOLLOWER);
        set(agent, "leaderMember", members[1]);
    }

    /** Delivers the leader's heartbeat to a follower, or all members' positions to a leader. */
    public void receiveHeartbeats() {
        if (isLeader()) {
            for (final ClusterMember member : members) {
                agent.updateMemberLogPosition(member, 0, 0);
            }
        } else {
            agent.onCommitPosition(0, 0, 1);
        }
    }

    /** Returns when a leader last sent a heartbeat, or a follower received one. */
    public long lastHeartbeatNs() {
        return agent.timeOfLastLogUpdateNs();
    }

    /** Repeats the checks of {@code ConsensusModuleAgent.slowTickWork}, which needs a media driver. */
    public boolean hasTimedOut() {
        final long nowNs = context.clusterClock().timeNanos();
        return isLeader()
                ? !ClusterMember.hasActiveQuorum(members, nowNs, LEADER_TIMEOUT_NS)
                : nowNs >= lastHeartbeatNs() + LEADER_TIMEOUT_NS;
    }

    /** Starts an election, and runs it until it canvasses. */
    public void startElection() {
        startElection(0);
    }

    /** The same, for a member that has applied nothing of a log of this length. */
    public void startElection(final long logEnd) {
        final Int2ObjectHashMap<ClusterMember> byId = new Int2ObjectHashMap<>();
        ClusterMember.addClusterMemberIds(members, byId);
        election = new Election(
                true, -1, 0, 0, 0, logEnd, members, byId, members[0], new ConsensusPublisher(), context, agent);
        set(agent, "election", election);
        election.doWork(context.clusterClock().timeNanos());
    }

    /** Puts the election into a state whose entry would need a media driver. */
    public void skipTo(final ElectionState state) {
        set(election, "state", state);
        context.electionStateCounter().set(state.code());
    }

    /** Gives the election a replay that does nothing. */
    public void pretendToReplay() {
        set(election, "logReplay", UnsafeApi.allocateInstance(LogReplay.class));
    }

    /** Delivers member 1's announcement that it leads term 1 from this position on, and has committed nothing. */
    public void announceLeader(final long logEnd) {
        election.onNewLeadershipTerm(0, 1, logEnd, -1, 1, logEnd, logEnd, 0, 0, 0, 1, 0, true);
    }

    /** Delivers the commit position of a member that leads the term with its own number. */
    public void receiveCommitPosition(final int leader, final long position) {
        agent.onCommitPosition(leader, position, leader);
    }

    /** Delivers the position that member 1 has recorded. */
    public void receiveAppendPosition(final long position) {
        agent.updateMemberLogPosition(members[1], 0, position);
    }

    /** Returns a list to which the member adds its errors from now on, instead of throwing them. */
    public List<Throwable> collectErrors() {
        final List<Throwable> errors = new ArrayList<>();
        context.countedErrorHandler(new CountedErrorHandler(errors::add, newCounter()));
        return errors;
    }

    /** Reports equal logs for the other members, and runs the election until this one waits to nominate itself. */
    public void completeCanvass() {
        for (int member = 1; member < MEMBERS; member++) {
            election.onCanvassPosition(0, 0, 0, member, ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        }
        election.doWork(context.clusterClock().timeNanos());
    }

    /** Delivers member 1's vote for this member in term 1. */
    public void receiveVote() {
        election.onVote(0, 0, 1, 0, 1, true);
    }

    /** Delivers member 1's request for a vote in term 1. */
    public void requestVote() {
        requestVote(1, 0);
    }

    /** Delivers member 1's request for a vote, with the end of its log. */
    public void requestVote(final long term, final long logPosition) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
        new RequestVoteEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .logPosition(logPosition)
                .candidateTermId(term)
                .candidateMemberId(1);
        receive(message, message.capacity());
    }

    /** Delivers a message of the consensus stream. */
    public void receive(final DirectBuffer message, final int length) {
        ((FragmentAssembler) get(adapter, "fragmentAssembler")).delegate().onFragment(message, 0, length, null);
    }

    /**
     * Runs a duty cycle every millisecond until the election leaves a state, and returns the milliseconds that passed.
     *
     * @param afterDutyCycle runs at the start, and after each duty cycle
     */
    public long timeIn(final ElectionState state, final Runnable afterDutyCycle) {
        assertEquals(state, state());
        final long startMs = nowMs;
        afterDutyCycle.run();
        while (state() == state) {
            nowMs++;
            assertTrue(nowMs - startMs < 10 * ELECTION_TIMEOUT_MS, "the election does not leave its state");
            election.doWork(context.clusterClock().timeNanos());
            afterDutyCycle.run();
        }
        return nowMs - startMs;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(context.nodeStateFile(), recordingLog);
    }

    private Counter newCounter() {
        return new Counter(counters, counters.allocate("test"));
    }

    private static Object get(final Object target, final String name) {
        try {
            return field(target, name).get(target);
        } catch (final ReflectiveOperationException changed) {
            throw new AssertionError("Aeron has changed the field " + name, changed);
        }
    }

    private static void set(final Object target, final String name, final Object value) {
        try {
            field(target, name).set(target, value);
        } catch (final ReflectiveOperationException changed) {
            throw new AssertionError("Aeron has changed the field " + name, changed);
        }
    }

    private static Field field(final Object target, final String name) throws NoSuchFieldException {
        final Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
