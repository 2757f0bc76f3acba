package io.fencegate.transport.link;

import io.fencegate.transport.net.PortPlaceholder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/** A TCP port for the other hosts of a cluster. Each {@link Link} has a thread of its own. */
public final class LinkServer implements AutoCloseable {
    /** Beyond this, the oldest link that has proved no key is closed, so strangers cannot keep hosts out. */
    private static final int STRANGERS_MAX = 32;

    /** How long a peer may be silent, unless the handler changes that. */
    private static final int SILENCE_MAX_MS = 10_000;

    private final Queue<Link> strangers = new ConcurrentLinkedQueue<>();
    private final ServerSocket listener = new ServerSocket();
    private final String threadName;
    private final Sealing sealing;
    private final Set<String> purposes;
    private final Handler handler;

    /** Serves a link, which is closed afterwards. */
    @FunctionalInterface
    public interface Handler {
        /** Is called after the handshake. An {@link IOException} is not logged, because the peer reports the failure. */
        void serve(Link link) throws IOException;
    }

    /**
     * Starts to listen.
     *
     * @param address whose name is looked up again
     * @param purposes those whose keys a peer may prove
     */
    public LinkServer(
            final InetSocketAddress address,
            final String threadName,
            final Sealing sealing,
            final Set<String> purposes,
            final Handler handler)
            throws IOException {
        this.threadName = threadName;
        this.sealing = sealing;
        this.purposes = purposes;
        this.handler = handler;
        try {
            listener.setReuseAddress(true);
            PortPlaceholder.beforeBind(PortPlaceholder.Protocol.TCP, address.getPort());
            listener.bind(new InetSocketAddress(address.getHostString(), address.getPort()));
        } catch (final IOException unusable) {
            listener.close();
            throw unusable;
        }
        start(this::accept);
    }

    /** Stops listening. Sealed links stay open until their handlers return. */
    @Override
    public void close() {
        CloseHelper.quietClose(listener);
        strangers.forEach(Link::close);
    }

    private void start(final Runnable task) {
        Thread.ofPlatform().name(threadName).daemon().start(task);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                final Link link = new Link(sealing, listener.accept());
                strangers.add(link);
                if (strangers.size() > STRANGERS_MAX || listener.isClosed()) {
                    CloseHelper.quietClose(strangers.poll());
                }
                start(() -> serve(link));
            } catch (final IOException closedOrOutOfFiles) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(listener.isClosed() ? 0 : 100));
            }
        }
    }

    private void serve(final Link link) {
        try (link) {
            link.accept(purposes, SILENCE_MAX_MS);
            if (link.isSealed()) {
                strangers.remove(link);
            }
            handler.serve(link);
        } catch (final IOException ended) {
            // The peer reports that it was refused, or got no response.
        } finally {
            strangers.remove(link);
        }
    }
}
