package io.fencegate.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;

/** Forwards connections from a loopback port to another, as a load balancer does, and can delay or lose their bytes. */
public final class TcpForwarder implements AutoCloseable {
    private final AtomicLong droppedLength = new AtomicLong();
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final long oneWayNs;
    private final long byteNs;
    private volatile int target;
    private volatile boolean dropsReplies;

    public TcpForwarder(final int target) throws IOException {
        this(target, Duration.ZERO, Long.MAX_VALUE);
    }

    /** Gives each connection a link of its own, whose queues have no limit. */
    public TcpForwarder(final int target, final Duration roundTrip, final long bitsPerSecond) throws IOException {
        oneWayNs = roundTrip.toNanos() / 2;
        byteNs = TimeUnit.SECONDS.toNanos(Byte.SIZE) / bitsPerSecond;
        this.target = target;
        threads.execute(this::accept);
    }

    /** Sets whether what the server sends is dropped. */
    public void dropReplies(final boolean isDropping) {
        dropsReplies = isDropping;
    }

    public long droppedLength() {
        return droppedLength.get();
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Closes all connections, and sends new ones to a port. */
    public void breakAndForwardTo(final int port) {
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
        final byte[] bytes = new byte[4 * 1024];
        final ExecutorService delivery = Executors.newSingleThreadExecutor();
        long sentNs = System.nanoTime();
        try {
            to.setTcpNoDelay(true);
            for (int length = 0; length >= 0; length = from.getInputStream().read(bytes)) {
                if (isReply && dropsReplies) {
                    droppedLength.addAndGet(length);
                } else {
                    sentNs += Math.max(0, System.nanoTime() - sentNs) + length * byteNs;
                    delivery.submit(writeAt(sentNs + oneWayNs, to, Arrays.copyOf(bytes, length)));
                }
            }
        } catch (final IOException expected) {
            // One side has closed.
        } finally {
            delivery.execute(() -> CloseHelper.quietClose(to));
            delivery.shutdown();
        }
    }

    private static Callable<Void> writeAt(final long dueNs, final Socket to, final byte[] bytes) {
        return () -> {
            TimeUnit.NANOSECONDS.sleep(dueNs - System.nanoTime());
            to.getOutputStream().write(bytes);
            return null;
        };
    }

    @Override
    public void close() {
        CloseHelper.quietClose(listener);
        breakAndForwardTo(0);
        threads.shutdown();
    }
}
