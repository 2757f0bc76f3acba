package io.fencegate.proxy;

import io.fencegate.proxy.backend.Backend;
import io.fencegate.proxy.command.Commands;
import io.fencegate.proxy.connection.ConnectionLimits;
import io.fencegate.proxy.connection.Connections;
import io.fencegate.proxy.metrics.CloseReports;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.proxy.relay.Relays;
import io.fencegate.proxy.tls.TlsServer;
import io.netty.util.ResourceLeakDetector;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** A running server that offers a {@link Backend} to Redis clients. Thread-safe. */
public final class Proxy implements AutoCloseable {
    static {
        // By default Netty records a stack trace for a sample of all buffers.
        if (System.getProperty("io.netty.leakDetection.level") == null) {
            ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
        }
    }

    private final ProxyCounters counters = new ProxyCounters();
    private final Backend backend;
    private final TlsServer tls;
    private final EventLoop loop;
    private final InetSocketAddress address;

    Proxy(
            final ProxyConfig config,
            final Backend backend,
            final Consumer<Throwable> onFailure,
            final NanoClock clock,
            final long memoryMax) {
        TlsServer startedTls = null;
        EventLoop startedLoop = null;
        try {
            if (config.hasTls()) {
                startedTls = new TlsServer(config.tlsFiles(), counters);
            }
            final ConnectionLimits limits = new ConnectionLimits(
                    config.connections(), config.idleTimeout().toNanos(), memoryMax);
            final Commands commands = new Commands(backend, config.loginRequired(), counters);
            final CloseReports reports = new CloseReports(counters, clock);
            final Relays relays = new Relays(config.javaClients(), memoryMax, counters, reports, clock);
            final Connections connections =
                    new Connections(limits, commands, startedTls, counters, reports, relays, clock);
            counters.set(ProxyCounter.BUFFERED_BYTES_MAX, memoryMax);
            startedLoop = EventLoop.start(backend, connections, relays, counters, clock, onFailure);
            address = startedLoop.listen(config.listen());
        } catch (final RuntimeException | Error failure) {
            CloseHelper.quietCloseAll(startedLoop == null ? backend : startedLoop, startedTls);
            throw failure;
        }
        this.backend = backend;
        tls = startedTls;
        loop = startedLoop;
    }

    /**
     * Starts to listen. The proxy owns the backend, and closes it even if this call fails.
     *
     * @param onFailure called at most once, on the event loop, after a failure has closed the sockets and the backend
     * @throws IllegalArgumentException if a TLS file is unusable
     * @throws java.io.UncheckedIOException if the address cannot be bound
     */
    public static Proxy launch(final ProxyConfig config, final Backend backend, final Consumer<Throwable> onFailure) {
        return new Proxy(config, backend, onFailure, SystemNanoClock.INSTANCE, ConnectionLimits.defaultMemoryMax());
    }

    /** Returns the configured host with the bound port. */
    public InetSocketAddress address() {
        return address;
    }

    public long counter(final ProxyCounter counter) {
        return counters.get(counter);
    }

    /** Returns whether the proxy finds its servers by itself when their hosts change. */
    public boolean followsCluster() {
        return backend.followsCluster();
    }

    /** Returns false once the proxy has stopped, and while its event loop is stuck. */
    public boolean isRunning() {
        return loop.isRunning();
    }

    /**
     * Returns {@code "sequencer"} while that is unreachable, {@code "gateway"} while the gateways of all partitions are,
     * and otherwise null.
     */
    public String unreachableServer() {
        return loop.unreachableServer();
    }

    /**
     * Starts to move the current clients to other proxies, one by one. The proxy keeps serving and listening,
     * because a client may have no other. Repeat the call until it returns true.
     *
     * @return false if too many connections for {@link #close()} are left after the wait
     */
    public boolean moveClients(final Duration wait) {
        try {
            return loop.moveClients(wait);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Stops listening, cancels the waits, lets the running commands finish briefly, and closes everything. */
    @Override
    public void close() {
        CloseHelper.closeAll(loop, tls);
    }
}
