package io.fencegate.cluster.aeron;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.FragmentAssembler;
import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusModuleControl;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.security.SessionProxy;
import io.fencegate.transport.driver.DriverInternals;
import io.fencegate.transport.driver.PrivateMembers;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.AgentRunner;

/**
 * All access to the private members of Aeron Cluster; {@link DriverInternals} has the rest of Aeron's. An instance wraps
 * one {@code ConsensusModuleAgent}. Each caller explains its workaround, and names the upstream fix.
 *
 * <p>Call {@link #check()} before a node starts. Only the consensus thread may use an agent's mutable state. Reading and
 * writing fields does not allocate.
 */
public final class ClusterInternals {
    private static final PrivateMembers MEMBERS = new PrivateMembers();

    private static final String AGENT = "io.aeron.cluster.ConsensusModuleAgent";
    private static final VarHandle CONDUCTOR =
            MEMBERS.field("io.aeron.cluster.ConsensusModule", "conductor", ConsensusModuleControl.class);
    private static final VarHandle ACTIVE_MEMBERS = MEMBERS.field(AGENT, "activeMembers", ClusterMember[].class);
    private static final VarHandle INGRESS_ENDPOINTS = MEMBERS.field(AGENT, "ingressEndpoints", String.class);
    private static final VarHandle HEARTBEAT_TIME = MEMBERS.field(AGENT, "timeOfLastLogUpdateNs", long.class);
    private static final VarHandle CATCH_UP_TIME = MEMBERS.field(AGENT, "timeOfLastAppendPositionUpdateNs", long.class);
    private static final VarHandle REPORT_TIME =
            MEMBERS.field("io.aeron.cluster.ClusterMember", "timeOfLastAppendPositionNs", long.class);

    private static final String ELECTION = "io.aeron.cluster.Election";
    private static final VarHandle CURRENT_ELECTION = MEMBERS.field(AGENT, "election", Object.class);
    private static final VarHandle APPEND_POSITION = MEMBERS.field(ELECTION, "appendPosition", long.class);
    private static final VarHandle COMMIT_POSITION = MEMBERS.field(ELECTION, "notifiedCommitPosition", long.class);
    private static final VarHandle LOG_REPLAY = MEMBERS.field(ELECTION, "logReplay", Object.class);
    private static final Method HANDLE_ERROR =
            MEMBERS.method(ELECTION, "handleError", void.class, long.class, Throwable.class);

    private static final String SESSION_MANAGER = "io.aeron.cluster.SessionManager";
    private static final VarHandle MANAGER = MEMBERS.field(AGENT, "sessionManager", Object.class);
    private static final VarHandle SESSIONS = MEMBERS.field(SESSION_MANAGER, "sessions", List.class);
    private static final VarHandle NEXT_SESSION_ID = MEMBERS.field(SESSION_MANAGER, "nextSessionId", long.class);
    private static final VarHandle HAS_LEADER_EVENT =
            MEMBERS.field("io.aeron.cluster.ClusterSession", "hasNewLeaderEventPending", boolean.class);

    private static final VarHandle PROXIED_SESSION =
            MEMBERS.field("io.aeron.cluster.ClusterSessionProxy", "clusterSession", ClusterClientSession.class);
    private static final VarHandle SESSION_INFO =
            MEMBERS.field("io.aeron.cluster.ClusterSession", "sessionInfo", String.class);

    private static final String SOURCE_KEY = "sourceIdentity=";

    /** The end of a session's description, whose start the client chooses. */
    private static final Pattern SOURCE = Pattern.compile(SOURCE_KEY + "(\\S+) sessionId=-?\\d+");

    private static final String INGRESS_ADAPTER = "io.aeron.cluster.IngressAdapter";
    private static final VarHandle INGRESS = MEMBERS.field(AGENT, "ingressAdapter", Object.class);
    private static final VarHandle UDP_ASSEMBLER =
            MEMBERS.field(INGRESS_ADAPTER, "udpFragmentAssembler", ControlledFragmentAssembler.class);
    private static final VarHandle IPC_ASSEMBLER =
            MEMBERS.field(INGRESS_ADAPTER, "ipcFragmentAssembler", ControlledFragmentAssembler.class);
    private static final VarHandle CONSENSUS = MEMBERS.field(AGENT, "consensusAdapter", Object.class);
    private static final VarHandle CONSENSUS_ASSEMBLER =
            MEMBERS.field("io.aeron.cluster.ConsensusAdapter", "fragmentAssembler", FragmentAssembler.class);

    // These two are final. Aeron has no hook for the messages that a module with a service receives.
    private static final Field INGRESS_HANDLER =
            MEMBERS.reflectedField("io.aeron.ControlledFragmentAssembler", "delegate", ControlledFragmentHandler.class);
    private static final Field CONSENSUS_HANDLER =
            MEMBERS.reflectedField("io.aeron.FragmentAssembler", "delegate", FragmentHandler.class);

    private static final Method ABORT_LATCH = MEMBERS.method(
            "io.aeron.cluster.service.ClusteredServiceContainer$Context", "abortLatch", CountDownLatch.class);

    /** A time in nanoseconds from which one of Aeron's timeouts counts. */
    public static final class Time {
        private final VarHandle field;
        private final Object owner;

        private Time(final VarHandle field, final Object owner) {
            this.field = field;
            this.owner = owner;
        }

        public long get() {
            return (long) field.get(owner);
        }

        public void set(final long timeNs) {
            field.set(owner, timeNs);
        }
    }

    private final ConsensusModuleControl agent;

    /** Takes a {@code ConsensusModuleAgent}, by the interface that Aeron makes public. */
    public ClusterInternals(final ConsensusModuleControl agent) {
        this.agent = agent;
    }

    public static ClusterInternals of(final ConsensusModule module) {
        return new ClusterInternals((ConsensusModuleControl) CONDUCTOR.get(module));
    }

    /**
     * Passes the module that is launched with this context to {@code action}, just before its thread starts. Call it after
     * setting the context's thread factory.
     */
    public static void beforeStart(final ConsensusModule.Context consensus, final Consumer<ClusterInternals> action) {
        final ThreadFactory threads = consensus.threadFactory();
        consensus.threadFactory(runner -> {
            action.accept(new ClusterInternals((ConsensusModuleControl) ((AgentRunner) runner).agent()));
            return threads.newThread(runner);
        });
    }

    /** Throws an {@link IllegalStateException} if the Aeron on the class path lacks a member that a node uses. */
    public static void check() {
        DriverInternals.check();
        MEMBERS.check();
    }

    public ClusterMember[] members() {
        return (ClusterMember[]) ACTIVE_MEMBERS.get(agent);
    }

    /** Sets the endpoints with which the module redirects clients. */
    void setIngressEndpoints(final String endpoints) {
        INGRESS_ENDPOINTS.set(agent, endpoints);
    }

    /** Returns when a follower last received a heartbeat, or a leader last sent one. */
    public Time heartbeatTime() {
        return new Time(HEARTBEAT_TIME, agent);
    }

    /** Returns when a follower's log last grew. */
    public Time catchUpTime() {
        return new Time(CATCH_UP_TIME, agent);
    }

    /** Returns when a member last reported its position. */
    public static Time reportTime(final ClusterMember member) {
        return new Time(REPORT_TIME, member);
    }

    /** Returns the end of this member's log. Call it only during an election, like the next three methods. */
    public long electionAppendPosition() {
        return (long) APPEND_POSITION.get(election());
    }

    /** Returns the commit position that the leader has announced. */
    public long electionCommitPosition() {
        return (long) COMMIT_POSITION.get(election());
    }

    public boolean isElectionReplaying() {
        return (Object) LOG_REPLAY.get(election()) != null;
    }

    /** Reports the cause and returns to the first state, as Aeron does after a timeout of its own. */
    public void restartElection(final long nowNs, final Exception cause) {
        PrivateMembers.invoke(HANDLE_ERROR, election(), nowNs, cause);
    }

    /** Returns the module's own list of its {@link ClusterClientSession}s. */
    public List<?> sessions() {
        return (List<?>) SESSIONS.get(sessionManager());
    }

    long nextSessionId() {
        return (long) NEXT_SESSION_ID.get(sessionManager());
    }

    /** Cancels the {@code NewLeaderEvent} that Aeron has yet to send to a session, and returns whether there was one. */
    static boolean takeLeaderEvent(final ClusterClientSession session) {
        final boolean isPending = (boolean) HAS_LEADER_EVENT.get(session);
        HAS_LEADER_EVENT.set(session, false);
        return isPending;
    }

    /** Returns where a session's connect request came from, which Aeron does not pass to an authenticator; or empty. */
    public static String addressOf(final SessionProxy session) {
        final String info = (String) SESSION_INFO.get((Object) PROXIED_SESSION.get(session));
        final Matcher source = SOURCE.matcher(info.substring(Math.max(0, info.lastIndexOf(SOURCE_KEY))));
        return source.matches() ? source.group(1) : "";
    }

    ControlledFragmentAssembler udpIngress() {
        return (ControlledFragmentAssembler) UDP_ASSEMBLER.get((Object) INGRESS.get(agent));
    }

    ControlledFragmentAssembler ipcIngress() {
        return (ControlledFragmentAssembler) IPC_ASSEMBLER.get((Object) INGRESS.get(agent));
    }

    /** Wraps the handler of the other members' messages. */
    public void interceptConsensus(final UnaryOperator<FragmentHandler> wrapper) {
        final FragmentAssembler assembler = (FragmentAssembler) CONSENSUS_ASSEMBLER.get((Object) CONSENSUS.get(agent));
        setFinal(CONSENSUS_HANDLER, assembler, wrapper.apply(assembler.delegate()));
    }

    static void setHandler(final ControlledFragmentAssembler assembler, final ControlledFragmentHandler handler) {
        setFinal(INGRESS_HANDLER, assembler, handler);
    }

    /** Returns the latch on which a service's Aeron client waits for the service to stop. */
    static CountDownLatch abortLatch(final ClusteredServiceContainer.Context service) {
        return (CountDownLatch) PrivateMembers.invoke(ABORT_LATCH, service);
    }

    private Object election() {
        return CURRENT_ELECTION.get(agent);
    }

    private Object sessionManager() {
        return MANAGER.get(agent);
    }

    private static void setFinal(final Field field, final Object owner, final Object value) {
        try {
            field.set(owner, value);
        } catch (final IllegalAccessException refused) {
            throw new IllegalStateException("this JVM refuses to write a final field: field=" + field, refused);
        }
    }
}
