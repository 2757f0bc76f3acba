package io.fencegate.cluster.aeron;

import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusModuleControl;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.WheelTimerServiceSupplier;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.ControlledFragmentHandler;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.agrona.BitUtil;

/**
 * Gives access to a consensus module's client sessions and ingress handlers, for which Aeron has no API in a cluster
 * with a service.
 *
 * <p>It relies on {@code ConsensusModuleAgent} passing itself to the timer service's supplier, and on
 * {@link ClusterInternals}. No upstream issue is known.
 *
 * <p>The consensus thread, except for the static methods.
 */
public final class ConsensusSessions {
    private final ConsensusModule.Context context;
    private ConsensusModuleControl agent;
    private ClusterInternals internals;
    private LongConsumer dutyCycle;

    private ConsensusSessions(final ConsensusModule.Context context) {
        this.context = context;
    }

    /**
     * Adds work to the end of each duty cycle of a module that is not launched yet. Call it after setting the context's
     * own time consumer.
     *
     * @param start runs in the first duty cycle, before any ingress is read; its result gets each cycle's time in ms
     */
    public static void install(
            final ConsensusModule.Context context, final Function<ConsensusSessions, LongConsumer> start) {
        final ConsensusSessions sessions = new ConsensusSessions(context);
        context.timerServiceSupplier((unit, agent) -> {
            sessions.agent = (ConsensusModuleControl) agent;
            sessions.internals = new ClusterInternals(sessions.agent);
            // The timers are Aeron's default ones.
            final long tick = unit.convert(context.wheelTickResolutionNs(), TimeUnit.NANOSECONDS);
            return new WheelTimerServiceSupplier(
                            unit, 0, BitUtil.findNextPositivePowerOfTwo(tick), context.ticksPerWheel())
                    .newInstance(unit, agent);
        });
        final Function<ConsensusModule.Context, LongConsumer> others = context.clusterTimeConsumerSupplier();
        final LongConsumer own = nowMs -> sessions.onDutyCycle(start, nowMs);
        context.clusterTimeConsumerSupplier(concluded -> others == null ? own : own.andThen(others.apply(concluded)));
    }

    /** Makes a module discard all UDP ingress. Call it as {@link #install}. */
    public static void ignoreUdpIngress(final ConsensusModule.Context context) {
        install(context, sessions -> {
            final ControlledFragmentHandler discard =
                    (buffer, offset, length, header) -> ControlledFragmentHandler.Action.CONTINUE;
            ClusterInternals.setHandler(sessions.internals.udpIngress(), discard);
            return nowMs -> {};
        });
    }

    private void onDutyCycle(final Function<ConsensusSessions, LongConsumer> start, final long nowMs) {
        if (dutyCycle == null) {
            dutyCycle = start.apply(this);
        }
        dutyCycle.accept(nowMs);
    }

    /** Returns whether this member leads, and its election has ended. */
    public boolean isLeading() {
        return context.clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code()
                && context.electionStateCounter().get() == ElectionState.CLOSED.code();
    }

    /** Returns the commit position, or {@link Long#MAX_VALUE} during an election, when it may be far out of date. */
    public long committedPosition() {
        return context.electionStateCounter().get() == ElectionState.CLOSED.code()
                ? context.commitPositionCounter().get()
                : Long.MAX_VALUE;
    }

    /** Closes a session, if it exists, and notifies its client. Call it only while {@link #isLeading()}. */
    public void close(final long sessionId) {
        agent.closeClusterSession(sessionId);
    }

    ConsensusModule.Context context() {
        return context;
    }

    /** Returns a session, or null if it has not logged in yet or is closed. */
    ClusterClientSession find(final long sessionId) {
        return agent.getClientSession(sessionId);
    }

    /** Returns the ID that a leader gives the next session. */
    long nextSessionId() {
        return internals.nextSessionId();
    }

    /** Cancels the {@code NewLeaderEvent}s that Aeron has yet to send, and reports their sessions' IDs. */
    void takeLeaderEvents(final LongConsumer sessionIds) {
        for (final Object element : internals.sessions()) {
            final ClusterClientSession session = (ClusterClientSession) element;
            if (ClusterInternals.takeLeaderEvent(session)) {
                sessionIds.accept(session.id());
            }
        }
    }

    /** Sends the reassembled messages of UDP and IPC to a handler, and returns Aeron's, which is the same for both. */
    ControlledFragmentHandler replaceIngress(final ControlledFragmentHandler handler) {
        final ControlledFragmentHandler replaced = internals.udpIngress().delegate();
        ClusterInternals.setHandler(internals.udpIngress(), handler);
        ClusterInternals.setHandler(internals.ipcIngress(), handler);
        return replaced;
    }
}
