package io.fencegate.assembly.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.LinkServer;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A control link carries one request after another, for as long as a new link would be accepted. */
final class RepeatedRequestTest {
    private static final SealKey OLD = SealKey.parse("11".repeat(SealKey.LENGTH));
    private static final SealKey NEW = SealKey.parse("22".repeat(SealKey.LENGTH));

    private final int port = PortFinder.inARow("127.0.0.1", 3);
    private final String host = "127.0.0.1:" + port;
    private final ControlClient client = new ControlClient(SealKey.Source.of(OLD), sealingWith(OLD));
    private final AtomicReference<Sealing> ofHost = new AtomicReference<>(sealingWith(OLD));
    private final List<Request> handled = new CopyOnWriteArrayList<>();

    @Test
    void aLinkIsKeptAndOneThatHasEndedIsReplacedWithinTheSameRequest() throws IOException {
        final AtomicInteger links = new AtomicInteger();
        final LinkServer.Handler servesTwice = link -> {
            links.incrementAndGet();
            respondTo(link);
            respondTo(link);
        };
        try (var _ = new LinkServer(
                        ControlClient.portOf(host),
                        "host",
                        ofHost.get(),
                        Set.of(Connection.CHANGE_PURPOSE),
                        servesTwice);
                RepeatedRequest repeated = new RepeatedRequest(client, host, Request.FOLLOW)) {
            for (int i = 0; i < 3; i++) {
                repeated.start(Message.EMPTY).join();
            }
        }

        assertEquals(3, handled.size());
        assertEquals(2, links.get());
    }

    @Test
    void aHostServesALinkOnlyWhileItsKeyIsLive() throws IOException {
        try (ControlServer _ = startHost();
                Link link = client.newLink()) {
            final Connection connection = client.connect(link, host, Request.FOLLOW);
            connection.exchange(Request.FOLLOW, Message.EMPTY);
            connection.exchange(Request.FOLLOW, Message.EMPTY);
            ofHost.set(sealingWith(NEW));

            assertThrows(IOException.class, () -> connection.exchange(Request.FOLLOW, Message.EMPTY));
        }
        assertEquals(2, handled.size());
    }

    @Test
    void aHostThatHasStoppedServesNoKeptLink() throws IOException {
        try (Link link = client.newLink()) {
            final Connection connection;
            try (ControlServer _ = startHost()) {
                connection = client.connect(link, host, Request.FOLLOW);
                connection.exchange(Request.FOLLOW, Message.EMPTY);
            }

            assertThrows(IOException.class, () -> connection.exchange(Request.FOLLOW, Message.EMPTY));
        }
        assertEquals(1, handled.size());
    }

    private ControlServer startHost() {
        return new ControlServer(
                "127.0.0.1",
                port,
                SealKey.Source.of(OLD),
                Sealing.of(purpose -> ofHost.get().keys(purpose), Sealing.State.SEALED),
                (request, message) -> {
                    handled.add(request);
                    return message;
                },
                () -> new byte[0],
                new RecordingListener());
    }

    private void respondTo(final Link link) throws IOException {
        handled.add(Request.valueOf(link.in().readUTF()));
        final Message message = Message.read(link.in());
        link.out().writeBoolean(true);
        message.write(link.out());
    }

    private static Sealing sealingWith(final SealKey key) {
        return StoredSealing.fixed(List.of(key), Sealing.State.SEALED);
    }
}
