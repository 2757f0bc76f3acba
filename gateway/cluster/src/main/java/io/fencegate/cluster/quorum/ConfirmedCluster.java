package io.fencegate.cluster.quorum;

import io.aeron.Aeron;
import io.aeron.DirectBufferVector;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.BufferClaim;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.IdleStrategy;

/** The cluster as a {@link ConfirmedService} shows it: every session is a {@link ConfirmedSession}. One thread. */
final class ConfirmedCluster implements Cluster {
    private final Long2ObjectHashMap<ClientSession> sessions = new Long2ObjectHashMap<>();
    private final Cluster cluster;
    private final BooleanSupplier awaitConfirmed;

    ConfirmedCluster(final Cluster cluster, final BooleanSupplier awaitConfirmed) {
        this.cluster = cluster;
        this.awaitConfirmed = awaitConfirmed;
        cluster.forEachClientSession(this::add);
    }

    ClientSession add(final ClientSession session) {
        final ClientSession confirmed = new ConfirmedSession(session, awaitConfirmed);
        sessions.put(session.id(), confirmed);
        return confirmed;
    }

    ClientSession remove(final ClientSession session) {
        return sessions.remove(session.id());
    }

    @Override
    public ClientSession getClientSession(final long clusterSessionId) {
        return sessions.get(clusterSessionId);
    }

    /** In Aeron's order, which is the same on every node. */
    @Override
    public Collection<ClientSession> clientSessions() {
        return cluster.clientSessions().stream()
                .map(session -> sessions.get(session.id()))
                .toList();
    }

    @Override
    public void forEachClientSession(final Consumer<? super ClientSession> action) {
        clientSessions().forEach(action);
    }

    @Override
    public int memberId() {
        return cluster.memberId();
    }

    @Override
    public Role role() {
        return cluster.role();
    }

    @Override
    public long logPosition() {
        return cluster.logPosition();
    }

    @Override
    public Aeron aeron() {
        return cluster.aeron();
    }

    @Override
    public ClusteredServiceContainer.Context context() {
        return cluster.context();
    }

    @Override
    public boolean closeClientSession(final long clusterSessionId) {
        return cluster.closeClientSession(clusterSessionId);
    }

    @Override
    public long time() {
        return cluster.time();
    }

    @Override
    public TimeUnit timeUnit() {
        return cluster.timeUnit();
    }

    @Override
    public boolean scheduleTimer(final long correlationId, final long deadline) {
        return cluster.scheduleTimer(correlationId, deadline);
    }

    @Override
    public boolean cancelTimer(final long correlationId) {
        return cluster.cancelTimer(correlationId);
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        return cluster.offer(buffer, offset, length);
    }

    @Override
    public long offer(final DirectBufferVector[] vectors) {
        return cluster.offer(vectors);
    }

    @Override
    public long tryClaim(final int length, final BufferClaim bufferClaim) {
        return cluster.tryClaim(length, bufferClaim);
    }

    @Override
    public IdleStrategy idleStrategy() {
        return cluster.idleStrategy();
    }
}
