package io.fencegate.proxy.tls;

import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds TLS to sockets. It reads its files every second, and uses a valid change for new connections. */
public final class TlsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TlsServer.class);
    private static final int HANDSHAKE_THREADS =
            Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));

    /** A client that does not read must not delay its close. Zero would mean no limit. */
    private static final long CLOSE_NOTIFY_TIMEOUT_MS = 1;

    private final ExecutorService handshakes = Executors.newFixedThreadPool(HANDSHAKE_THREADS, daemons("proxy-tls"));
    private final ScheduledExecutorService reloads = Executors.newSingleThreadScheduledExecutor(daemons("proxy-certs"));
    private final TlsFiles files;
    private final ProxyCounters counters;
    private volatile SslContext context;
    private TlsMaterial loaded;
    private String lastFailure;

    static {
        // The JDK ends a handshake whose server name has an underscore or a final dot. With one certificate, the name
        // is not needed. The JDK reads this property at its first use of TLS.
        System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
    }

    /** Loads the files, and throws {@link IllegalArgumentException} if they are unusable. */
    public TlsServer(final TlsFiles files, final ProxyCounters counters) {
        this.files = files;
        this.counters = counters;
        load(new TlsMaterial(files));
        if (!files.hasPipe()) {
            reloads.scheduleWithFixedDelay(this::reload, 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Throws as the constructor would. Pipes are left to the constructor, because they can be read only once. */
    public static void check(final TlsFiles files) {
        if (!files.hasPipe()) {
            ReferenceCountUtil.release(new TlsMaterial(files).newContext());
        }
    }

    /** Returns whether the certificate names a host, as one in a pipe is assumed to. Throws as {@link #check} does. */
    public static boolean isFor(final TlsFiles files, final String host) {
        return files.hasPipe() || new TlsMaterial(files).isFor(host);
    }

    /** Adds the handlers to a new socket. The caller limits the time of the handshake. */
    public void addTo(final Channel channel) {
        final HandshakeTasks tasks = new HandshakeTasks(channel, handshakes);
        final SslHandler handler = context.newHandler(channel.alloc(), tasks);
        handler.setHandshakeTimeoutMillis(0);
        handler.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_TIMEOUT_MS);
        channel.pipeline().addLast(tasks, handler);
    }

    @Override
    public void close() {
        reloads.shutdown();
        handshakes.shutdownNow();
    }

    private void load(final TlsMaterial material) {
        context = material.newContext();
        loaded = material;
        counters.set(
                ProxyCounter.TLS_CERTIFICATE_EXPIRY_SECONDS, material.expiry().getEpochSecond());
    }

    private void reload() {
        try {
            final TlsMaterial material = new TlsMaterial(files);
            if (!material.isSameAs(loaded)) {
                material.checkReplaces(loaded);
                load(material);
                counters.increment(ProxyCounter.TLS_RELOADS);
                LOG.info("reloaded the TLS files: certificate={} expires={}", files.certificate(), material.expiry());
            }
            lastFailure = null;
        } catch (final RuntimeException unusable) {
            final String failure = String.valueOf(unusable.getMessage());
            if (!failure.equals(lastFailure)) {
                lastFailure = failure;
                counters.increment(ProxyCounter.TLS_RELOAD_FAILURES);
                LOG.warn("the TLS files are unusable, so the previous ones stay in use: {}", failure);
            }
        }
    }

    private static ThreadFactory daemons(final String name) {
        return task -> {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
