package io.fencegate.proxy;

import io.fencegate.client.relay.Topology;
import io.fencegate.proxy.backend.Backend;
import io.fencegate.proxy.connection.Connections;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.proxy.relay.GradualClose;
import io.fencegate.proxy.relay.Relays;
import io.fencegate.transport.driver.DriverPoller;
import io.fencegate.transport.wakeup.LocalDriver;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that runs the sockets and the backend, so that a request crosses no thread. */
final class EventLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);
    private static final long HOUSEKEEPING_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(2);

    /** Netty's tasks, such as the steps of many TLS handshakes, get this much of one duty cycle. */
    private static final long TASKS_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Thread thread = new FastThreadLocalThread(this::run, "proxy-loop");
    private final ManualIoEventLoop sockets = new ManualIoEventLoop(thread, NioIoHandler.newFactory());
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CountDownLatch moved = new CountDownLatch(1);
    private final Backend backend;
    private final Connections connections;
    private final Relays relays;
    private final ProxyCounters counters;
    private final NanoClock clock;
    private final Consumer<Throwable> onFailure;
    private final PollSchedule schedule;
    private final DriverSockets datagrams = new DriverSockets(sockets);

    /** Null unless this thread runs the media driver, and sleeps until a response arrives. */
    private DriverPoller driver;

    private long waitNs = PollSchedule.NO_WAIT;
    private volatile long housekeepingNs;
    private volatile String unreachableServer;
    private Topology topology = Topology.UNKNOWN;
    private GradualClose gradualClose;
    private volatile boolean isMovingClients;
    private volatile boolean isStopping;

    private EventLoop(
            final Backend backend,
            final Connections connections,
            final Relays relays,
            final ProxyCounters counters,
            final NanoClock clock,
            final Consumer<Throwable> onFailure) {
        this.backend = backend;
        this.connections = connections;
        this.relays = relays;
        this.counters = counters;
        this.clock = clock;
        this.onFailure = onFailure;
        housekeepingNs = clock.nanoTime();
        readBackend();
        schedule = new PollSchedule(backend, relays, housekeepingNs);
    }

    /** Starts the thread, which from then on owns the backend and the connections. */
    static EventLoop start(
            final Backend backend,
            final Connections connections,
            final Relays relays,
            final ProxyCounters counters,
            final NanoClock clock,
            final Consumer<Throwable> onFailure) {
        final EventLoop loop = new EventLoop(backend, connections, relays, counters, clock, onFailure);
        loop.thread.start();
        return loop;
    }

    /** Binds an address, and returns it with the bound port. */
    InetSocketAddress listen(final InetSocketAddress address) {
        final ChannelFuture bound = connections.listen(sockets, address);
        final CompletableFuture<Void> done = new CompletableFuture<>();
        sockets.execute(() -> bound.addListener(future -> done.complete(null)));
        CompletableFuture.anyOf(done, stopped).join();
        if (bound.isSuccess() && bound.channel().localAddress() instanceof InetSocketAddress local) {
            return new InetSocketAddress(address.getAddress(), local.getPort());
        }
        final Throwable cause = bound.cause();
        throw new UncheckedIOException(
                "cannot listen on proxy.listen=" + address.getHostString() + ":" + address.getPort() + ": "
                        + (cause == null ? "the proxy has stopped" : cause.getMessage()),
                new IOException(cause));
    }

    boolean isRunning() {
        return !isStopping && clock.nanoTime() - housekeepingNs < STUCK_NS;
    }

    String unreachableServer() {
        return unreachableServer;
    }

    boolean moveClients(final Duration wait) throws InterruptedException {
        isMovingClients = true;
        sockets.wakeup();
        return !isRunning() || moved.await(wait.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        isStopping = true;
        sockets.wakeup();
        stopped.join();
    }

    private void run() {
        final Optional<LocalDriver> local = backend.udpDriver();
        Throwable failure = null;
        try {
            driver = local.flatMap(found -> found.attach(datagrams, streamId -> {}))
                    .orElse(null);
            while (!isStopping) {
                doWork();
                if (isMovingClients) {
                    closeGradually();
                }
            }
            drain();
        } catch (final Throwable thrown) {
            failure = thrown;
            LOG.error("the proxy stops after a failure", thrown);
        }
        isStopping = true;
        try (backend) {
            local.ifPresent(found -> found.detach(datagrams));
            closeSockets();
        } catch (final Throwable thrown) {
            LOG.warn("the proxy did not close cleanly", thrown);
        }
        stopped.complete(null);
        if (failure != null) {
            onFailure.accept(failure);
        }
    }

    private void doWork() {
        int socketWork = sockets.run(waitNs, TASKS_NS) - datagrams.receive(driver);
        final long nowNs = clock.nanoTime();
        final int backendWork = backend.doWork(nowNs);
        if (backend.topology() != topology) {
            topology = backend.topology();
            relays.onTopology(topology);
            connections.onTopology();
        }
        socketWork += relays.doWork();
        int connectionWork = connections.doWork();
        if (nowNs - housekeepingNs >= HOUSEKEEPING_INTERVAL_NS) {
            readBackend();
            connectionWork += connections.checkDeadlines(nowNs);
            housekeepingNs = nowNs;
        }
        if (driver != null) {
            waitNs = schedule.sendAndSleep(driver, connectionWork + backendWork + socketWork, nowNs);
            return;
        }
        waitNs = relays.isQuietCrowd()
                ? schedule.idle(connectionWork, backendWork + socketWork, nowNs)
                : schedule.idle(connectionWork + socketWork, backendWork, nowNs);
    }

    private void readBackend() {
        backend.publish(counters);
        unreachableServer = backend.unreachableServer();
        relays.setReady(unreachableServer == null && !isMovingClients);
    }

    private void closeGradually() {
        if (gradualClose == null) {
            gradualClose = new GradualClose(
                    Stream.concat(relays.clients(), connections.clients()).toList(), clock.nanoTime());
        }
        if (gradualClose.poll(clock.nanoTime())) {
            moved.countDown();
        }
    }

    private void drain() {
        connections.drain();
        relays.close();
        final long startNs = clock.nanoTime();
        waitNs = PollSchedule.NO_WAIT;
        while (!connections.isEmpty() && clock.nanoTime() - startNs < DRAIN_NS) {
            doWork();
        }
    }

    private void closeSockets() {
        sockets.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        while (!sockets.isTerminated()) {
            sockets.runNow();
        }
    }
}
