package io.fencegate.proxy.connection;

import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Upstreams;
import io.fencegate.proxy.command.Commands;
import io.fencegate.proxy.metrics.CloseReports;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.proxy.relay.GradualClose;
import io.fencegate.proxy.relay.Relays;
import io.fencegate.proxy.resp.ReplyEncoder;
import io.fencegate.proxy.tls.TlsServer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;

/** All connections of a proxy: admits them, gives them turns, and enforces the limits that they share. */
public final class Connections {
    private static final Failure OVERLOADED = new Failure(
            "OVERLOADED",
            "the proxy has no memory left for requests and replies, so the connection is closed;"
                    + " they may use a quarter of its heap, up to 256 MiB");

    private final Set<Connection> all = new LinkedHashSet<>();
    private final Set<Connection> refused = new HashSet<>();
    private final ArrayDeque<Connection> scheduled = new ArrayDeque<>();
    private final ReplyEncoder encoder = new ReplyEncoder();
    private final ConnectionLimits limits;
    private final Commands commands;
    private final TlsServer tls;
    private final ProxyCounters counters;
    private final CloseReports reports;
    private final Relays relays;
    private final NanoClock clock;
    private volatile Channel listener;
    private boolean isDraining;
    private long memory;

    /** {@code tls} is null for plain text. Only the event loop calls the methods, except for {@link #listen}. */
    public Connections(
            final ConnectionLimits limits,
            final Commands commands,
            final TlsServer tls,
            final ProxyCounters counters,
            final CloseReports reports,
            final Relays relays,
            final NanoClock clock) {
        this.reports = reports;
        this.relays = relays;
        this.limits = limits;
        this.commands = commands;
        this.tls = tls;
        this.counters = counters;
        this.clock = clock;
    }

    public ChannelFuture listen(final EventLoop loop, final InetSocketAddress address) {
        final ChannelFuture bound = Listener.bind(loop, address, this::onAccepted);
        listener = bound.channel();
        return bound;
    }

    /** Gives one turn to each connection that has work, and returns their number. */
    public int doWork() {
        reports.throwIfFatal();
        final int turns = scheduled.size();
        for (int i = 0; i < turns; i++) {
            final Connection connection = scheduled.remove();
            try {
                connection.doWork();
            } catch (final RuntimeException failure) {
                onException(connection, failure);
            }
            enforceMemoryLimit();
        }
        return turns;
    }

    /** Closes the connections that are past a time limit. Returns the number that have work. */
    public int checkDeadlines(final long nowNs) {
        for (final Connection connection : all) {
            connection.checkDeadlines(nowNs, limits.idleTimeoutNs());
        }
        return scheduled.size();
    }

    /** Gives all connections a turn, in which those that watch the hosts get the new list. */
    public void onTopology() {
        all.forEach(Connection::schedule);
    }

    /** Stops listening, and closes each connection once its running calls have replied. */
    public void drain() {
        isDraining = true;
        if (listener != null && listener.isRegistered()) {
            listener.close();
        }
        all.forEach(Connection::drain);
    }

    /** Returns the connections, each of which closes once its running calls have replied. */
    public Stream<GradualClose.Client> clients() {
        return all.stream().map(connection -> () -> {
            if (all.contains(connection)) {
                connection.drain();
            }
        });
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    long nowNs() {
        return clock.nanoTime();
    }

    Commands commands() {
        return commands;
    }

    ReplyEncoder encoder() {
        return encoder;
    }

    void schedule(final Connection connection) {
        scheduled.add(connection);
    }

    void remove(final Connection connection) {
        all.remove(connection);
        refused.remove(connection);
        counters.set(ProxyCounter.CONNECTIONS, admitted());
    }

    void countReply(final boolean isError) {
        counters.increment(ProxyCounter.COMMANDS);
        if (isError) {
            counters.increment(ProxyCounter.COMMAND_ERRORS);
        }
    }

    void addMemory(final long bytes) {
        memory += bytes;
        counters.set(ProxyCounter.BUFFERED_BYTES, memory);
    }

    boolean isMemoryScarce() {
        return memory > limits.memoryMax() / 2;
    }

    int pipelineMemoryMax() {
        return isMemoryScarce() ? ConnectionLimits.PIPELINE_MEMORY_MAX_IF_SCARCE : ConnectionLimits.PIPELINE_MEMORY_MAX;
    }

    /** Closes connections until the rest fit. Making them wait instead would let stalled clients delay the others. */
    void enforceMemoryLimit() {
        while (memory > limits.memoryMax()) {
            final Connection victim = longestStalledLargeConnection();
            report(ProxyCounter.CONNECTIONS_OVER_LIMIT, victim.peer(), "the memory for requests and replies is full");
            victim.abort(OVERLOADED);
        }
    }

    void report(final ProxyCounter event, final InetSocketAddress peer, final String reason) {
        reports.report(event, peer, reason);
    }

    /** Closes one connection. An {@link Error} also stops the proxy, in its next duty cycle. */
    void onException(final Connection connection, final Throwable failure) {
        reports.onException(connection.peer(), failure);
        connection.close();
    }

    /** Passes the socket of a connection that has ended to the relays. */
    void relay(final SocketChannel channel, final Upstreams servers) {
        channel.pipeline().remove(ConnectionAdapter.class);
        if (isDraining) {
            channel.close();
        } else {
            relays.accept(channel, servers);
        }
    }

    private void onAccepted(final SocketChannel channel) {
        final boolean isRefused = admitted() >= limits.connections();
        if (isRefused) {
            report(ProxyCounter.CONNECTIONS_REFUSED, channel.remoteAddress(), "proxy.connections is reached");
        }
        if (isDraining || (isRefused && refused.size() >= ConnectionLimits.REFUSALS_MAX)) {
            channel.close();
            return;
        }
        if (tls != null) {
            tls.addTo(channel);
        }
        final Connection connection =
                new Connection(this, channel, commands.newSession(channel.remoteAddress()), tls != null);
        channel.pipeline().addLast(new ConnectionAdapter(this, connection));
        all.add(connection);
        if (isRefused) {
            refused.add(connection);
            connection.abort(new Failure(
                    "TOO_MANY_CONNECTIONS",
                    "the proxy is at its limit: proxy.connections=" + limits.connections() + "; retry later"));
        } else {
            counters.increment(ProxyCounter.CONNECTIONS_ACCEPTED);
            counters.set(ProxyCounter.CONNECTIONS, admitted());
        }
    }

    private int admitted() {
        return all.size() - refused.size();
    }

    /** Considers only those that hold at least the average, which spares a waiter and its one small request. */
    private Connection longestStalledLargeConnection() {
        final long average = Math.max(1, memory / all.size());
        Connection victim = null;
        for (final Connection connection : all) {
            if (connection.memory() >= average
                    && (victim == null || connection.stalledSinceNs() - victim.stalledSinceNs() < 0)) {
                victim = connection;
            }
        }
        return victim;
    }
}
