package io.fencegate.client.connection.address;

import io.fencegate.client.link.DaemonThreads;
import io.fencegate.client.unload.Delays;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads the {@link StatusReport} of a server, from the TCP port with the number of its UDP port. Thread-safe. */
public final class StatusQuery {
    private static final int BLOCK_LENGTH = 4096;

    private StatusQuery() {}

    /**
     * Starts a query on a thread of its own, which ends by the timeout or with the lookup of the host's name.
     *
     * @return completes by the timeout; exceptionally if there is no whole report
     */
    public static CompletableFuture<StatusReport> start(final HostPort server, final Duration timeout) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        final CompletableFuture<StatusReport> report =
                CompletableFuture.supplyAsync(() -> read(server, deadlineNs), StatusQuery::runOnNewThread);
        Delays.onTimeout(report, timeout.toNanos(), () -> report.completeExceptionally(new TimeoutException()));
        return report;
    }

    /** Runs a task that may wait for a name server. */
    public static void runOnNewThread(final Runnable task) {
        DaemonThreads.create("fencegate-status", task).start();
    }

    /** Returns the IP address of a server that has just responded, whose name the JVM has therefore cached. */
    public static String hostOf(final HostPort server) {
        try {
            return InetAddress.getByName(server.host()).getHostAddress();
        } catch (final UnknownHostException unresolved) {
            return server.host();
        }
    }

    /** Returns why a query has failed, in a few words. */
    public static String reasonOf(final Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof UnknownHostException) {
            return "unknown host";
        }
        return cause instanceof TimeoutException || cause instanceof SocketTimeoutException
                ? "no response"
                : String.valueOf(cause.getMessage());
    }

    /** Blocks. */
    static StatusReport read(final HostPort server, final long deadlineNs) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(server.host(), server.port()), remainingMs(deadlineNs));
            final ByteArrayOutputStream text = new ByteArrayOutputStream();
            final byte[] block = new byte[BLOCK_LENGTH];
            for (int read = 0; read >= 0 && text.size() <= StatusReport.LENGTH_MAX; ) {
                text.write(block, 0, read);
                socket.setSoTimeout(remainingMs(deadlineNs));
                read = socket.getInputStream().read(block);
            }
            return StatusReport.parse(text.toString(StandardCharsets.US_ASCII));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int remainingMs(final long deadlineNs) throws SocketTimeoutException {
        final long remainingMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
        if (remainingMs <= 0) {
            throw new SocketTimeoutException();
        }
        return (int) Math.min(Integer.MAX_VALUE, remainingMs);
    }
}
