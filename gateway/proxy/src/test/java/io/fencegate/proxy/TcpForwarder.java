package io.fencegate.proxy;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;

/** Forwards connections from a loopback port to another, as a load balancer does, and can lose their bytes. */
final class TcpForwarder implements AutoCloseable {
    /** Whether what the server sends is dropped. */
    volatile boolean dropsReplies;

    final AtomicLong droppedLength = new AtomicLong();

    private final ServerSocket listener = new ServerSocket(0, 0, ProxyFixture.LOOPBACK.getAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private volatile int target;

    TcpForwarder(final int target) throws IOException {
        this.target = target;
        threads.execute(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Closes all connections, and sends new ones to a port. */
    void breakAndForwardTo(final int port) {
        target = port;
        for (Socket socket = sockets.poll(); socket != null; socket = sockets.poll()) {
            CloseHelper.quietClose(socket);
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                final Socket client = listener.accept();
                sockets.add(client);
                final Socket server = new Socket(listener.getInetAddress(), target);
                sockets.add(server);
                threads.execute(() -> copy(client, server, false));
                threads.execute(() -> copy(server, client, true));
            } catch (final IOException expected) {
                // The listener or the target is closed.
            }
        }
    }

    private void copy(final Socket from, final Socket to, final boolean isReply) {
        final byte[] bytes = new byte[16 * 1024];
        try (to) {
            to.setTcpNoDelay(true);
            for (int length = 0; length >= 0; length = from.getInputStream().read(bytes)) {
                if (isReply && dropsReplies) {
                    droppedLength.addAndGet(length);
                } else {
                    to.getOutputStream().write(bytes, 0, length);
                }
            }
        } catch (final IOException expected) {
            // One side has closed.
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(listener);
        breakAndForwardTo(0);
        threads.shutdown();
    }
}
