package io.fencegate.proxy.relay;

import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.client.relay.Topology;
import io.fencegate.client.session.PatientClock;
import io.fencegate.client.session.WakeupScheduler;
import io.fencegate.proxy.backend.Upstreams;
import io.fencegate.proxy.metrics.CloseReports;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.collections.ArrayListUtil;
import org.agrona.concurrent.NanoClock;

/**
 * All Java clients of a proxy. A client gets a turn when its socket or an upstream has something for it, or its timer is
 * due, so an idle one costs nothing. Turns are of bounded length, and are taken in order.
 *
 * <p>A client with an upstream that needs polls also gets a turn in each duty cycle while it is active, and otherwise in
 * a sweep every 1 to 10 ms. Only the event loop uses this class.
 */
public final class Relays {
    private static final long ACTIVE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SWEEP_PAUSE_MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SWEEP_PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The pause after a sweep, relative to its duration. */
    private static final int SWEEP_PAUSE_FACTOR = 8;

    /** From this many clients on, the event loop stays awake only for the busy ones. */
    private static final int CROWD_SIZE = 50;

    /** The load delay for each {@link #CROWD_SIZE} connections: about what it takes if they all connect at once. */
    private static final int CROWD_DELAY_MS = 250;

    /** With more turns in a duty cycle, the sessions with the servers would go unpolled for too long. */
    private static final int TURNS_MAX = 128;

    private final WakeupScheduler<RelaySocket.Turn> turns = new WakeupScheduler<>();
    private final ArrayList<RelaySocket> active = new ArrayList<>();
    private final ArrayList<RelaySocket> swept = new ArrayList<>();
    private final Set<RelaySocket> all = new HashSet<>();
    private final UUID instanceId = UUID.randomUUID();
    private final int clientsMax;
    private final long memoryMax;
    private final ProxyCounters counters;
    private final CloseReports reports;
    private final NanoClock clock;

    /** Has the time of all sockets, so that a pause of the proxy is not taken for its clients' silence. */
    private final PatientClock time;

    private Topology topology = Topology.UNKNOWN;
    private long sweepDueNs;
    private long memory;
    private int waitingCount;
    private boolean expectsResponse;
    private boolean isReady = true;

    /** {@code memoryMax} limits the bytes by which the buffers of all clients may grow. */
    public Relays(
            final int clientsMax,
            final long memoryMax,
            final ProxyCounters counters,
            final CloseReports reports,
            final NanoClock clock) {
        this.clientsMax = clientsMax;
        this.memoryMax = memoryMax;
        this.counters = counters;
        this.reports = reports;
        this.clock = clock;
        time = new PatientClock(clock.nanoTime());
        counters.set(ProxyCounter.JAVA_CLIENTS_MAX, clientsMax);
    }

    /** Takes over a socket that has asked for a relay and has no handler of its input, and replies. */
    public void accept(final Channel channel, final Upstreams servers) {
        if (all.size() >= clientsMax) {
            reports.report(ProxyCounter.CONNECTIONS_REFUSED, channel.remoteAddress(), "proxy.java.clients is reached");
            reply(
                            channel,
                            "-TOO_MANY_CONNECTIONS the proxy is at its limit: proxy.java.clients=" + clientsMax
                                    + "; raise that, or add a proxy")
                    .addListener(ChannelFutureListener.CLOSE);
            return;
        }
        final RelaySocket socket = new RelaySocket(this, channel, servers, nowNs());
        channel.pipeline().addLast(socket);
        all.add(socket);
        schedule(socket);
        counters.set(ProxyCounter.JAVA_CLIENTS, all.size());
        final String counts = Relay.formatCounts(servers);
        reply(channel, "+OK " + counts + " " + instanceId + (isReady ? "" : " " + RelayProtocol.UNREADY));
    }

    /** Sets whether clients that have a working proxy may move to this one. */
    public void setReady(final boolean value) {
        isReady = value;
    }

    /** Reports the cluster's hosts to all clients, now and as they connect. */
    public void onTopology(final Topology current) {
        topology = current;
        all.forEach(this::schedule);
    }

    Topology topology() {
        return topology;
    }

    private static ChannelFuture reply(final Channel channel, final String line) {
        return channel.writeAndFlush(ByteBufUtil.writeAscii(channel.alloc(), line + "\r\n"));
    }

    /** Runs a duty cycle, and returns the work count. */
    public int doWork() {
        final long realNs = clock.nanoTime();
        final long nowNs = time.advance(realNs);
        int workCount = 0;
        for (int count = Math.min(turns.wakeDue(nowNs), TURNS_MAX); count > 0; count--) {
            workCount += poll(turns.takeReady().socket(), nowNs, realNs);
        }
        expectsResponse = false;
        for (int i = active.size() - 1; i >= 0; i--) {
            final RelaySocket socket = active.get(i);
            workCount += socket.isSwept ? poll(socket, nowNs, realNs) : 0;
            expectsResponse |= socket.expectsResponse();
            if (nowNs - socket.activeNs > ACTIVE_NS) {
                socket.isActive = false;
                ArrayListUtil.fastUnorderedRemove(active, i);
            }
        }
        return workCount + (nowNs - sweepDueNs >= 0 && !swept.isEmpty() ? sweep(nowNs, realNs) : 0);
    }

    private int sweep(final long nowNs, final long realNs) {
        int workCount = 0;
        for (int i = swept.size() - 1; i >= 0; i--) {
            final RelaySocket socket = swept.get(i);
            workCount += poll(socket, nowNs, realNs);
            if (socket.isClosed() || !socket.needsPolls()) {
                socket.isSwept = false;
                ArrayListUtil.fastUnorderedRemove(swept, i);
            }
        }
        final long endNs = nowNs();
        sweepDueNs = endNs
                + Math.max(SWEEP_PAUSE_MIN_NS, Math.min(SWEEP_PAUSE_FACTOR * (endNs - nowNs), SWEEP_PAUSE_MAX_NS));
        return workCount;
    }

    private int poll(final RelaySocket socket, final long nowNs, final long realNs) {
        try {
            final int workCount = socket.poll(nowNs, realNs);
            if (!socket.isSwept && socket.needsPolls()) {
                socket.isSwept = true;
                swept.add(socket);
            }
            enforceMemoryLimit();
            return workCount;
        } catch (final RuntimeException failure) {
            onException(socket, failure);
            return 1;
        }
    }

    /** Returns whether a client awaits its turn, so that the event loop must not sleep. */
    public boolean hasTurns() {
        return turns.hasReady();
    }

    /** Returns whether a client's responses are found only by a sweep. */
    public boolean needsPolls() {
        return !swept.isEmpty();
    }

    /** Returns whether a server may send something at any time that a client waits for. */
    public boolean hasWaiters() {
        return waitingCount > 0;
    }

    /** Returns whether there are many clients and none is busy, so that spinning after each renewal would waste a core. */
    public boolean isQuietCrowd() {
        return all.size() >= CROWD_SIZE && active.isEmpty();
    }

    /** Returns whether a server's response is expected soon. */
    public boolean isAwaitingResponse() {
        return expectsResponse;
    }

    public Stream<GradualClose.Client> clients() {
        return all.stream().map(GradualClose.Client.class::cast);
    }

    /** Closes all connections. Their clients send what is unanswered to another proxy. */
    public void close() {
        List.copyOf(all).forEach(RelaySocket::close);
    }

    long nowNs() {
        return time.advance(clock.nanoTime());
    }

    int loadDelayMs() {
        final long connections = all.size() + counters.get(ProxyCounter.CONNECTIONS);
        return (int) Math.min(connections / CROWD_SIZE * CROWD_DELAY_MS, RelayProtocol.LOAD_DELAY_MAX_MS);
    }

    void schedule(final RelaySocket socket) {
        turns.wake(socket.turn);
    }

    void scheduleBy(final RelaySocket socket, final long dueNs) {
        if (!socket.isClosed()) {
            turns.wakeBy(socket.turn, dueNs);
        }
    }

    void onActivity(final RelaySocket socket, final long nowNs) {
        socket.activeNs = nowNs;
        if (!socket.isActive && (all.size() < CROWD_SIZE || socket.isBusy())) {
            socket.isActive = true;
            active.add(socket);
        }
    }

    void remove(final RelaySocket socket) {
        all.remove(socket);
        turns.cancelTimer(socket.turn);
        counters.set(ProxyCounter.JAVA_CLIENTS, all.size());
    }

    void addToTotals(final int bytes, final int waiting) {
        memory += bytes;
        waitingCount += waiting;
    }

    boolean isMemoryScarce() {
        return memory > memoryMax / 2;
    }

    /** Closes the largest connections until the rest fit. Their clients keep their locks, and send again. */
    void enforceMemoryLimit() {
        while (memory > memoryMax) {
            final RelaySocket largest = Collections.max(all, Comparator.comparingInt(RelaySocket::memory));
            report(ProxyCounter.CONNECTIONS_OVER_LIMIT, largest, "the memory for the messages of Java clients is full");
            largest.close();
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
