package io.fencegate.assembly.control;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A control port serves only callers that share a seal key with its host. */
final class ControlPortTest {
    private static final SealKey OLD = SealKey.parse("11".repeat(SealKey.LENGTH));
    private static final SealKey NEW = SealKey.parse("22".repeat(SealKey.LENGTH));
    private static final SealKey OTHER = SealKey.parse("33".repeat(SealKey.LENGTH));

    private int port = PortFinder.inARow("127.0.0.1", 3);
    private String host = "127.0.0.1:" + port;
    private final List<Request> handled = new CopyOnWriteArrayList<>();
    private ControlServer server = new ControlServer(
            "127.0.0.1",
            port,
            SealKey.Source.of(OLD),
            StoredSealing.fixed(List.of(OLD), Sealing.State.SEALED),
            this::handle,
            () -> new byte[0],
            new RecordingListener());

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void oneSharedKeyIsEnoughAsDuringARotation() {
        final byte[] payload = {1, 2, 3};

        final Message response = clientWith(NEW, OLD).call(host, Request.COPY, Message.EMPTY.with(payload));

        assertArrayEquals(payload, response.payload());
        assertEquals("COPY", response.text("request"));
    }

    @Test
    void aCallerWithAnotherKeyIsNotServed() {
        final AssemblyException refused = assertThrows(
                AssemblyException.class, () -> clientWith(OTHER).call(host, Request.FOLLOW, Message.EMPTY));

        assertEquals(FailureKind.INVALID, refused.kind());
        assertEquals(List.of(), handled);
    }

    @Test
    void theHandshakeOfTheLastReleaseWorksOnlyUntilAHostIsSealed() {
        final ControlClient old = new ControlClient(SealKey.Source.of(OLD), Sealing.NONE);
        final ControlClient oldAndForeign = new ControlClient(SealKey.Source.of(OTHER), Sealing.NONE);
        assertThrows(AssemblyException.class, () -> old.call(host, Request.FOLLOW, Message.EMPTY));

        restartWith(StoredSealing.fixed(List.of(OLD), Sealing.State.PENDING));

        assertThrows(AssemblyException.class, () -> oldAndForeign.call(host, Request.FOLLOW, Message.EMPTY));
        old.call(host, Request.COPY, Message.EMPTY);
        assertEquals(List.of(Request.COPY), handled);
    }

    @Test
    void aCommandReachesAHostOfTheLastReleaseButASealedHostDoesNot() {
        restartWith(Sealing.NONE);
        final ControlClient sealed =
                new ControlClient(SealKey.Source.of(OLD), StoredSealing.fixed(List.of(OLD), Sealing.State.SEALED));

        assertThrows(AssemblyException.class, () -> sealed.call(host, Request.FOLLOW, Message.EMPTY));
        clientWith(OLD).call(host, Request.COPY, Message.EMPTY);
        assertEquals(List.of(Request.COPY), handled);
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSED, REFUSED",
        "INVALID, USAGE",
        "UNREACHABLE, NOT_REACHABLE",
        "DAMAGED, VIOLATION",
        "INTERNAL, IMPOSSIBLE",
        "LOST, LOST"
    })
    void eachKindOfFailureKeepsItsReleasedNameOnTheWire(final FailureKind kind, final String wireName) {
        assertEquals(wireName, Connection.wireNameOf(kind));
        assertEquals(kind, Connection.kindOf(wireName));
    }

    @Test
    void aRefusalNamesTheHostAndKeepsItsKind() {
        final AssemblyException refused =
                assertThrows(AssemblyException.class, () -> clientWith(OLD).call(host, Request.PREPARE, Message.EMPTY));

        assertEquals(FailureKind.REFUSED, refused.kind());
        assertEquals(host + " is busy", refused.getMessage());
    }

    @Test
    void silentConnectionsKeepNobodyOut() throws IOException {
        final List<Socket> silent = new ArrayList<>();
        try {
            while (silent.size() < 40) {
                silent.add(new Socket("127.0.0.1", port + Connection.PORT_OFFSET));
            }
            assertEquals(
                    "COPY",
                    clientWith(OLD).call(host, Request.COPY, Message.EMPTY).text("request"));
        } finally {
            CloseHelper.closeAll(silent);
        }
    }

    private void restartWith(final Sealing sealing) {
        server.close();
        port = PortFinder.inARow("127.0.0.1", 3);
        host = "127.0.0.1:" + port;
        server = new ControlServer(
                "127.0.0.1",
                port,
                SealKey.Source.of(OLD),
                sealing,
                this::handle,
                () -> new byte[0],
                new RecordingListener());
    }

    private Message handle(final Request request, final Message message) {
        handled.add(request);
        if (request == Request.PREPARE) {
            throw new AssemblyException(FailureKind.REFUSED, "is busy");
        }
        return message.with("request", request);
    }

    private static ControlClient clientWith(final SealKey... keys) {
        return new ControlClient(() -> List.of(keys), StoredSealing.fixed(List.of(keys), Sealing.State.PENDING));
    }
}
