package io.fencegate.cluster.aeron;

import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusModuleControl;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.WheelTimerServiceSupplier;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.ControlledFragmentHandler;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.agrona.BitUtil;

/**
 * Gives access to a consensus module's client sessions and ingress handlers, for which Aeron has no API in a cluster
 * with a service.
 *
 * <p>It relies on {@code ConsensusModuleAgent} passing itself to the timer service's supplier, and on the private fields
 * below. No upstream issue is known.
 *
 * <p>The consensus thread, except for the static methods.
 */
public final class ConsensusSessions {
    private static final Field INGRESS = field("cluster.ConsensusModuleAgent", "ingressAdapter");
    private static final Field UDP_ASSEMBLER = field("cluster.IngressAdapter", "udpFragmentAssembler");
    private static final Field IPC_ASSEMBLER = field("cluster.IngressAdapter", "ipcFragmentAssembler");
    private static final Field HANDLER = field("ControlledFragmentAssembler", "delegate");
    private static final Field MANAGER = field("cluster.ConsensusModuleAgent", "sessionManager");
    private static final Field SESSIONS = field("cluster.SessionManager", "sessions");
    private static final Field NEXT_SESSION_ID = field("cluster.SessionManager", "nextSessionId");
    private static final Field HAS_LEADER_EVENT = field("cluster.ClusterSession", "hasNewLeaderEventPending");

    private final ConsensusModule.Context context;
    private ConsensusModuleControl agent;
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
            set(HANDLER, sessions.assembler(UDP_ASSEMBLER), discard);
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
        return (Long) get(NEXT_SESSION_ID, get(MANAGER, agent));
    }

    /** Cancels the {@code NewLeaderEvent}s that Aeron has yet to send, and reports their sessions' IDs. */
    void takeLeaderEvents(final LongConsumer sessionIds) {
        for (final Object session : (List<?>) get(SESSIONS, get(MANAGER, agent))) {
            if ((Boolean) get(HAS_LEADER_EVENT, session)) {
                set(HAS_LEADER_EVENT, session, false);
                sessionIds.accept(((ClusterClientSession) session).id());
            }
        }
    }

    /** Sends the reassembled messages of UDP and IPC to a handler, and returns Aeron's, which is the same for both. */
    ControlledFragmentHandler replaceIngress(final ControlledFragmentHandler handler) {
        final Object replaced = get(HANDLER, assembler(UDP_ASSEMBLER));
        set(HANDLER, assembler(UDP_ASSEMBLER), handler);
        set(HANDLER, assembler(IPC_ASSEMBLER), handler);
        return (ControlledFragmentHandler) replaced;
    }

    private Object assembler(final Field transport) {
        return get(transport, get(INGRESS, agent));
    }

    private static Object get(final Field field, final Object owner) {
        try {
            return field.get(owner);
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException("cannot read a field that was made accessible", impossible);
        }
    }

    private static void set(final Field field, final Object owner, final Object value) {
        try {
            field.set(owner, value);
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException("cannot set a field that was made accessible", impossible);
        }
    }

    private static Field field(final String type, final String name) {
        try {
            final Field field = Class.forName("io.aeron." + type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (final ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of aeron-cluster is not supported: " + changed, changed);
        }
    }
}
