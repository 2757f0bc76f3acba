package io.fencegate.proxy.upstream;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.proxy.backend.Upstream;
import io.fencegate.transport.trunk.BufferPool;
import io.fencegate.transport.trunk.TrunkProtocol;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Carries all clients' streams of one kind to one gateway or member, over one connection. It connects while there are
 * streams. When the connection is lost, so are the streams that have used it.
 */
final class GatewayTrunk implements AutoCloseable {
    private static final long RECONNECT_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long UNUSED_NS = TimeUnit.SECONDS.toNanos(30);

    /** How often the streams that hold a {@code Hello} refuse it. A client waits a second for that. */
    private static final long HELLO_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(400);

    private final Set<TrunkUpstream> streams = new LinkedHashSet<>();
    private final Long2ObjectHashMap<TrunkUpstream> byId = new Long2ObjectHashMap<>();
    private final Set<TrunkUpstream> awaitingGateway = new LinkedHashSet<>();
    private final Set<TrunkUpstream> awaitingLeader = new LinkedHashSet<>();
    private final Set<TrunkUpstream> awaitingRoom = new LinkedHashSet<>();
    private final Queue<Long> closesDue = new ArrayDeque<>();
    private final Supplier<Aeron> driver;
    private final GatewayPlace gateway;
    private final StreamKind kind;
    private final BufferPool pool;
    private TrunkConnection connection;
    private long streamIdLast;
    private long usedNs;
    private long lostNs = System.nanoTime() - RECONNECT_NS;
    private long helloNs = lostNs;

    GatewayTrunk(
            final Supplier<Aeron> driver, final GatewayPlace gateway, final StreamKind kind, final BufferPool pool) {
        this.driver = driver;
        this.gateway = gateway;
        this.kind = kind;
        this.pool = pool;
    }

    Upstream open(final HelloScreen.Client client, final Upstream.Listener listener) {
        final TrunkUpstream stream = new TrunkUpstream(this, pool, new HelloScreen(client), listener);
        streams.add(stream);
        awaitingGateway.add(stream);
        return stream;
    }

    int poll(final long nowNs) {
        usedNs = streams.isEmpty() ? usedNs : nowNs;
        if (connection == null) {
            return streams.isEmpty() || nowNs - lostNs < RECONNECT_NS ? 0 : connect(nowNs);
        }
        while (!closesDue.isEmpty() && connection.trySend(TrunkProtocol.CLOSE, closesDue.element(), 0)) {
            closesDue.remove();
        }
        final int workCount = connection.poll(nowNs);
        if (connection.lossReason() != null || nowNs - usedNs > UNUSED_NS) {
            disconnect(nowNs);
            return workCount + 1;
        }
        return workCount + resumeStreams(nowNs);
    }

    private int resumeStreams(final long nowNs) {
        int count = connection.isResponding() ? drain(awaitingGateway, TrunkUpstream::onConnected) : 0;
        if (connection.isServing() || nowNs - helloNs >= HELLO_INTERVAL_NS) {
            helloNs = nowNs;
            count += drain(awaitingLeader, TrunkUpstream::onHelloDue);
        }
        return count + (!awaitingRoom.isEmpty() && connection.hasRoom() ? drain(awaitingRoom, TrunkUpstream::wake) : 0);
    }

    private static int drain(final Set<TrunkUpstream> waiting, final Consumer<TrunkUpstream> action) {
        final int count = waiting.size();
        if (count > 0) {
            waiting.forEach(action);
            waiting.clear();
        }
        return count;
    }

    private int connect(final long nowNs) {
        lostNs = nowNs;
        try {
            final Aeron aeron = driver.get();
            connection = aeron == null ? null : new TrunkConnection(aeron, gateway, kind, this::onFrame, nowNs);
        } catch (final AeronException | IllegalStateException driverLost) {
            List.copyOf(streams).forEach(stream -> stream.end("unreachable=mediaDriver"));
        }
        return 1;
    }

    private void disconnect(final long nowNs) {
        for (final TrunkUpstream stream : List.copyOf(streams)) {
            if (connection.isRefused() || !awaitingGateway.contains(stream)) {
                stream.end(connection.lossReason());
            }
        }
        closesDue.clear();
        close();
        lostNs = nowNs;
    }

    /** Ends all streams, because another server now has the trunk's member number. Their clients open new ones. */
    void abandon() {
        List.copyOf(streams).forEach(stream -> stream.end("replaced=hosts"));
        close();
    }

    private void onFrame(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final TrunkUpstream stream = byId.get(TrunkProtocol.streamId(header.reservedValue()));
        // Without a stream, the frame has crossed the proxy's close.
        if (stream != null) {
            stream.onFrame(TrunkProtocol.type(header.reservedValue()), buffer, offset, length);
        }
    }

    /** Returns the connection of a stream that has connected and not ended. */
    TrunkConnection connection() {
        return connection;
    }

    /** A stream gets its ID with its first message, because the gateway opens streams only in ascending order. */
    boolean trySend(final TrunkUpstream stream, final DirectBuffer buffer, final int offset, final int length) {
        if (!connection.trySend(stream.id == 0 ? streamIdLast + 1 : stream.id, buffer, offset, length)) {
            awaitRoom(stream);
            return false;
        }
        if (stream.id == 0) {
            stream.id = ++streamIdLast;
            byId.put(stream.id, stream);
        }
        return true;
    }

    void awaitRoom(final TrunkUpstream stream) {
        awaitingRoom.add(stream);
    }

    void awaitLeader(final TrunkUpstream stream) {
        awaitingLeader.add(stream);
    }

    void remove(final TrunkUpstream stream) {
        streams.remove(stream);
        awaitingGateway.remove(stream);
        awaitingLeader.remove(stream);
        awaitingRoom.remove(stream);
        if (byId.remove(stream.id) != null) {
            closesDue.add(stream.id);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(connection);
        connection = null;
    }
}
