package io.fencegate.verification.simulator.sequencer;

import io.aeron.Aeron;
import io.aeron.DirectBufferVector;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.BufferClaim;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;

/**
 * Aeron's {@link Cluster} for a service that is driven without one: sessions, timers and the log position. One thread.
 *
 * @param <S> the type of the sessions
 */
public final class NodeContext<S extends ClientSession> implements Cluster {
    private final Map<Long, S> sessions = new TreeMap<>();
    private final Map<Long, Long> timers = new TreeMap<>();
    private final int memberId;
    private Supplier<Role> role;
    private long logPosition;
    private long timerIdLast;

    /** Creates a context without sessions or timers. */
    public NodeContext(final int memberId) {
        this.memberId = memberId;
    }

    /** {@return the open sessions by ID, which the caller maintains} */
    public Map<Long, S> sessions() {
        return sessions;
    }

    /** Deadlines in milliseconds of the log, by the timers' numbers. */
    Map<Long, Long> timers() {
        return timers;
    }

    /** {@return the ID of the timer that was scheduled last} */
    public long timerIdLast() {
        return timerIdLast;
    }

    /** Sets the log position. */
    public void logPosition(final long position) {
        logPosition = position;
    }

    @Override
    public int memberId() {
        return memberId;
    }

    @Override
    public Role role() {
        if (role == null) {
            throw new UnsupportedOperationException("the service asks for its role only to propose a resize");
        }
        return role.get();
    }

    /** Lets the service ask for its role. */
    void role(final Supplier<Role> current) {
        role = current;
    }

    @Override
    public long logPosition() {
        return logPosition;
    }

    @Override
    public Aeron aeron() {
        throw new IllegalStateException("there is no media driver here");
    }

    @Override
    public ClusteredServiceContainer.Context context() {
        throw new IllegalStateException("there is no service container here");
    }

    @Override
    public ClientSession getClientSession(final long clusterSessionId) {
        return sessions.get(clusterSessionId);
    }

    @Override
    public Collection<ClientSession> clientSessions() {
        throw new UnsupportedOperationException("the service does not list its sessions");
    }

    @Override
    public void forEachClientSession(final Consumer<? super ClientSession> action) {
        sessions.values().forEach(action);
    }

    @Override
    public boolean closeClientSession(final long clusterSessionId) {
        throw new UnsupportedOperationException("the service closes no session");
    }

    @Override
    public long time() {
        throw new UnsupportedOperationException("a deterministic service does not ask for the time");
    }

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.MILLISECONDS;
    }

    @Override
    public boolean scheduleTimer(final long correlationId, final long deadline) {
        timers.put(correlationId, deadline);
        timerIdLast = correlationId;
        return true;
    }

    @Override
    public boolean cancelTimer(final long correlationId) {
        timers.remove(correlationId);
        return true;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        // The only such message is for older releases, which the simulator does not run.
        return 1;
    }

    @Override
    public long offer(final DirectBufferVector[] vectors) {
        throw new UnsupportedOperationException("the service says nothing to itself");
    }

    @Override
    public long tryClaim(final int length, final BufferClaim bufferClaim) {
        throw new UnsupportedOperationException("the service says nothing to itself");
    }

    @Override
    public IdleStrategy idleStrategy() {
        return NoOpIdleStrategy.INSTANCE;
    }
}
