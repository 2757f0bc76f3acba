package io.fencegate.assembly.control;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.LinkServer;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/** A host's control port. Each connection has a thread of its own, and so has the work on its request. */
public final class ControlServer implements AutoCloseable {
    private static final String THREAD_NAME = "control-port";

    private final SealKey.Source keys;
    private final BiFunction<Request, Message, Message> handler;
    private final Supplier<byte[]> report;
    private LinkServer server;

    /**
     * Listens, or reports why it cannot. A host serves without the port, but then cannot take part in changes.
     *
     * @param firstPort the host's, as in its address
     * @param keys the live ones
     * @param handler may block; the message of its {@link AssemblyException} follows the host's name
     * @param report returns the host's status report
     */
    public ControlServer(
            final String bindHost,
            final int firstPort,
            final SealKey.Source keys,
            final Sealing sealing,
            final BiFunction<Request, Message, Message> handler,
            final Supplier<byte[]> report,
            final AssemblyListener listener) {
        this.keys = keys;
        this.handler = handler;
        this.report = report;
        final int port = firstPort + Connection.PORT_OFFSET;
        try {
            server = new LinkServer(
                    InetSocketAddress.createUnresolved(bindHost, port),
                    THREAD_NAME,
                    sealing,
                    Set.of(Connection.PURPOSE, Connection.CHANGE_PURPOSE, Connection.REPORT_PURPOSE),
                    this::serve);
        } catch (final IOException unusable) {
            listener.onBackgroundEvent(Event.warning(
                    "server resize and server replace cannot reach this host, and other hosts cannot check it: tcp="
                            + bindHost + ":" + port + " reason=" + unusable.getMessage()));
        }
    }

    @Override
    public void close() {
        CloseHelper.close(server);
    }

    private void serve(final Link link) throws IOException {
        try {
            if (link.purpose().equals(Connection.REPORT_PURPOSE)) {
                Message.EMPTY.with(report.get()).write(link.out());
                return;
            }
            final Connection connection = Connection.of(link, keys, true);
            final String request = connection.in.readUTF();
            final Message message = Message.read(connection.in);
            respond(
                    connection,
                    CompletableFuture.supplyAsync(
                            () -> handle(link, request, message),
                            Thread.ofPlatform().name(THREAD_NAME).daemon()::start));
        } catch (final AssemblyException | ExecutionException | InterruptedException ended) {
            // The caller reports that it got no response, as when the secret file is being replaced.
        }
    }

    private static void respond(final Connection connection, final CompletableFuture<Message> work)
            throws IOException, ExecutionException, InterruptedException {
        while (true) {
            try {
                final Message response = work.get(1, TimeUnit.SECONDS);
                connection.out.writeBoolean(true);
                response.write(connection.out);
                return;
            } catch (final TimeoutException stillWorking) {
                connection.out.writeBoolean(false);
                connection.out.flush();
            }
        }
    }

    private Message handle(final Link link, final String name, final Message message) {
        try {
            final Request request = Request.valueOf(name);
            if (link.isSealed() && !link.purpose().equals(Connection.purposeOf(request))) {
                return failure(FailureKind.INVALID, "makes a change only for a caller with the operator's secret");
            }
            return handler.apply(request, message);
        } catch (final AssemblyException refused) {
            return failure(refused.kind(), refused.getMessage());
        } catch (final RuntimeException failed) {
            return failure(FailureKind.REFUSED, "has failed: " + FailureText.describe(failed));
        }
    }

    private static Message failure(final FailureKind kind, final String text) {
        return Message.EMPTY.with(Connection.ERROR, text).with(Connection.FAILURE_KIND, Connection.wireNameOf(kind));
    }
}
