package io.fencegate.transport.net;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * An idle socket that occupies one reserved port while no server uses it. Aeron cannot adopt a bound socket, so servers
 * call {@link #beforeBind} and {@link #afterClose}. Both do nothing for a port that is not reserved.
 *
 * <p>Thread-safe.
 */
public final class PortPlaceholder implements AutoCloseable {
    private static final long RELEASE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RELEASE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Map<Key, PortPlaceholder> BY_PORT = new ConcurrentHashMap<>();

    /** The protocol of a port. */
    public enum Protocol {
        /** Aeron's channels. */
        UDP,
        /** Journal copies. */
        TCP
    }

    private record Key(Protocol protocol, int port) {}

    private final Key key;
    private final InetSocketAddress address;
    private Closeable socket;
    private int users;
    private boolean isClosed;

    private PortPlaceholder(final Protocol protocol, final InetAddress host, final int port) throws IOException {
        key = new Key(protocol, port);
        address = new InetSocketAddress(host, port);
        socket = bind();
    }

    /** Binds a port, or throws if it is taken. */
    public static PortPlaceholder occupy(final Protocol protocol, final InetAddress host, final int port)
            throws IOException {
        final PortPlaceholder placeholder = new PortPlaceholder(protocol, host, port);
        if (BY_PORT.putIfAbsent(placeholder.key, placeholder) != null) {
            placeholder.close();
            throw new BindException("already reserved on another address: port=" + port);
        }
        return placeholder;
    }

    /** Frees a reserved port, which the caller binds immediately. */
    public static void beforeBind(final Protocol protocol, final int port) {
        final PortPlaceholder placeholder = BY_PORT.get(new Key(protocol, port));
        if (placeholder != null) {
            placeholder.vacate();
        }
    }

    /** Occupies a reserved port again, once the socket that was announced by {@link #beforeBind} is closed. */
    public static void afterClose(final Protocol protocol, final int port) {
        final PortPlaceholder placeholder = BY_PORT.get(new Key(protocol, port));
        if (placeholder != null) {
            placeholder.reoccupy();
        }
    }

    /** Returns whether a placeholder occupies a port, so that a server in this process can bind it. */
    public static boolean isOccupying(final Protocol protocol, final int port) {
        final PortPlaceholder placeholder = BY_PORT.get(new Key(protocol, port));
        return placeholder != null && placeholder.isBound();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        BY_PORT.remove(key, this);
        CloseHelper.quietClose(socket);
        socket = null;
    }

    private synchronized boolean isBound() {
        return socket != null;
    }

    private synchronized void vacate() {
        users++;
        if (socket != null) {
            CloseHelper.quietClose(socket);
            socket = null;
            awaitRelease();
        }
    }

    /** A child process that is being spawned holds a copy of every socket for a moment, and so keeps the port bound. */
    private void awaitRelease() {
        final long deadlineNs = System.nanoTime() + RELEASE_TIMEOUT_NS;
        Closeable probe = tryBind();
        while (probe == null && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(RELEASE_POLL_NS);
            probe = tryBind();
        }
        CloseHelper.quietClose(probe);
    }

    private synchronized void reoccupy() {
        if (users > 0 && --users == 0 && !isClosed) {
            // If this fails, as for TCP in TIME_WAIT, only the reservation's lock protects the port.
            socket = tryBind();
        }
    }

    private Closeable tryBind() {
        try {
            return bind();
        } catch (final IOException taken) {
            return null;
        }
    }

    private Closeable bind() throws IOException {
        final NetworkChannel channel = key.protocol() == Protocol.UDP ? DatagramChannel.open() : SocketChannel.open();
        try {
            return channel.bind(address);
        } catch (final IOException taken) {
            channel.close();
            throw taken;
        }
    }
}
