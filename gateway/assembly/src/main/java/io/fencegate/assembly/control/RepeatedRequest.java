package io.fencegate.assembly.control;

import io.fencegate.transport.link.Link;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;

/**
 * A request that one host gets again and again. It keeps its link, because a handshake costs far more than a request.
 *
 * <p>One thread starts and closes it.
 */
public final class RepeatedRequest implements AutoCloseable {
    private final ControlClient client;
    private final String host;
    private final Request request;
    private CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);

    /** Null until the first request. Only the request that is under way uses these three. */
    private Link link;

    private Connection connection;
    private InetSocketAddress connected;

    /** Creates it without connecting. */
    public RepeatedRequest(final ControlClient client, final String host, final Request request) {
        this.client = client;
        this.host = host;
        this.request = request;
    }

    /** Sends the request on a thread of its own, unless the previous one is under way. Returns the one that is. */
    public CompletableFuture<Void> start(final Message message) {
        if (sent.isDone()) {
            sent = CompletableFuture.runAsync(() -> send(message), ControlClient.THREADS);
        }
        return sent;
    }

    private void send(final Message message) {
        // The name may have moved to another machine, while the first one still runs.
        final InetSocketAddress port = ControlClient.portOf(host);
        final InetSocketAddress current = new InetSocketAddress(port.getHostString(), port.getPort());
        if (connection != null && current.equals(connected) && trySendAgain(message)) {
            return;
        }
        connected = current;
        connection = null;
        CloseHelper.close(link);
        link = client.newLink();
        try {
            connection = client.connect(link, host, request);
            connection.exchange(request, message);
        } catch (final IOException failed) {
            connection = null;
            link.close();
            throw new UncheckedIOException(failed);
        }
    }

    /** A host that has restarted must get the request as soon as it would without a kept link, hence the short limit. */
    private boolean trySendAgain(final Message message) {
        try {
            link.requireCurrent();
            link.timeoutMs(ControlClient.CONNECT_TIMEOUT_MS);
            connection.exchange(request, message);
            return true;
        } catch (final IOException ended) {
            return false;
        }
    }

    @Override
    public void close() {
        sent.whenComplete((_, _) -> CloseHelper.close(link));
    }
}
