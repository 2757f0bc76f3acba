package io.fencegate.proxy.relay;

import io.fencegate.proxy.backend.Upstreams;
import io.fencegate.proxy.metrics.CloseReports;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.collections.ArrayListUtil;
import org.agrona.concurrent.NanoClock;

/**
 * All Java clients of a proxy. Those that were active lately are polled in each duty cycle, and the others in a
 * sweep every 1 to 10 ms, so that idle clients do not slow down a busy one. Only the event loop uses it.
 */
public final class Relays {
    private static final long ACTIVE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SWEEP_PAUSE_MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SWEEP_PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The pause after a sweep, relative to its duration. */
    private static final int SWEEP_PAUSE_FACTOR = 8;

    /** A longer gap between two checks means that the proxy was paused. */
    private static final long CHECK_GAP_MAX_NS = TimeUnit.SECONDS.toNanos(1);

    private final ArrayList<RelaySocket> active = new ArrayList<>();
    private final List<RelaySocket> all = new ArrayList<>();
    private final UUID instanceId = UUID.randomUUID();
    private final int clientsMax;
    private final ProxyCounters counters;
    private final CloseReports reports;
    private final NanoClock clock;
    private long sweepDueNs;
    private long checkedNs;
    private boolean expectsResponse;

    public Relays(
            final int clientsMax, final ProxyCounters counters, final CloseReports reports, final NanoClock clock) {
        this.clientsMax = clientsMax;
        this.counters = counters;
        this.reports = reports;
        this.clock = clock;
        sweepDueNs = clock.nanoTime();
        checkedNs = sweepDueNs;
        counters.set(ProxyCounter.JAVA_CLIENTS_MAX, clientsMax);
    }

    /** Takes over a socket that has asked for a relay and has no handler of its input, and replies. */
    public void accept(final Channel channel, final Upstreams servers) {
        removeClosed();
        if (all.size() >= clientsMax) {
            reports.report(ProxyCounter.CONNECTIONS_REFUSED, channel.remoteAddress(), "proxy.java.clients is reached");
            reply(
                            channel,
                            "-TOO_MANY_CONNECTIONS the proxy is at its limit: proxy.java.clients=" + clientsMax
                                    + "; raise that, or add a proxy")
                    .addListener(ChannelFutureListener.CLOSE);
            return;
        }
        final RelaySocket socket = new RelaySocket(this, channel, new Relay(servers), nowNs());
        channel.pipeline().addLast(socket);
        all.add(socket);
        counters.set(ProxyCounter.JAVA_CLIENTS, all.size());
        final String counts =
                servers.memberCounts().stream().map(String::valueOf).collect(Collectors.joining(","));
        reply(channel, "+OK " + counts + " " + instanceId);
    }

    private static ChannelFuture reply(final Channel channel, final String line) {
        return channel.writeAndFlush(ByteBufUtil.writeAscii(channel.alloc(), line + "\r\n"));
    }

    /** Runs a duty cycle, and returns the work count. */
    public int doWork(final long nowNs) {
        int workCount = 0;
        expectsResponse = false;
        for (int i = active.size() - 1; i >= 0; i--) {
            final RelaySocket socket = active.get(i);
            workCount += poll(socket, nowNs);
            expectsResponse |= socket.expectsResponse();
            if (nowNs - socket.activeNs > ACTIVE_NS) {
                socket.isActive = false;
                ArrayListUtil.fastUnorderedRemove(active, i);
            }
        }
        if (nowNs - sweepDueNs >= 0 && !all.isEmpty()) {
            for (int i = 0; i < all.size(); i++) {
                workCount += all.get(i).isActive ? 0 : poll(all.get(i), nowNs);
            }
            final long endNs = nowNs();
            sweepDueNs = endNs
                    + Math.max(SWEEP_PAUSE_MIN_NS, Math.min(SWEEP_PAUSE_FACTOR * (endNs - nowNs), SWEEP_PAUSE_MAX_NS));
        }
        return workCount;
    }

    private int poll(final RelaySocket socket, final long nowNs) {
        try {
            final int workCount = socket.poll(nowNs);
            if (workCount > 0) {
                activate(socket, nowNs);
            }
            return workCount;
        } catch (final RuntimeException failure) {
            onException(socket, failure);
            return 1;
        }
    }

    /** Closes the connections of silent clients. */
    public void checkDeadlines(final long nowNs) {
        final long pausedNs = Math.max(0, nowNs - checkedNs - CHECK_GAP_MAX_NS);
        checkedNs = nowNs;
        all.forEach(socket -> socket.checkSilence(nowNs, pausedNs));
        removeClosed();
    }

    private void removeClosed() {
        all.removeIf(RelaySocket::isClosed);
        counters.set(ProxyCounter.JAVA_CLIENTS, all.size());
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns whether a server's response is expected soon. */
    public boolean isAwaitingResponse() {
        return expectsResponse;
    }

    /** Closes all connections. Their clients send what is unanswered to another proxy. */
    public void close() {
        all.forEach(RelaySocket::close);
        removeClosed();
    }

    long nowNs() {
        return clock.nanoTime();
    }

    void activate(final RelaySocket socket, final long nowNs) {
        socket.activeNs = nowNs;
        if (!socket.isActive) {
            socket.isActive = true;
            active.add(socket);
        }
    }

    void report(final ProxyCounter event, final RelaySocket socket, final String reason) {
        reports.report(event, socket.channel.remoteAddress(), reason);
    }

    void onException(final RelaySocket socket, final Throwable failure) {
        reports.onException(socket.channel.remoteAddress(), failure);
        socket.close();
    }
}
