package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A connection that has discovered no gateway, when one registers later. The test serves the status reports. */
@Tag("system")
class LateGatewayTest {
    private final AtomicInteger queries = new AtomicInteger();
    private volatile String report = report("", 0);

    @Test
    void locksFenceOnceThereIsAGateway(@TempDir final Path directory) throws Exception {
        try (SecuredServers servers = new SecuredServers(directory, 1, CredentialBook.NONE, CredentialBook.NONE);
                ServerSocket status =
                        new ServerSocket(servers.sequencerPort(), 0, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofPlatform().daemon().start(() -> serve(status));
            final String[] url = servers.url().split("\\?gateway=");
            try (FencegateConnection gate = FencegateConnection.connect(url[0])) {
                final CompletableFuture<LockLostException> lost = new CompletableFuture<>();
                final HeldLock unfenced = gate.mutex("orders").acquire().onLost(lost::complete);
                assertThrows(IllegalStateException.class, () -> unfenced.write(new byte[1]));

                report = report("", 1);
                final String reason = lost.get(30, TimeUnit.SECONDS).getMessage();
                assertTrue(reason.contains("has got a gateway"), reason);
                unfenced.close();

                // Another node may not know of the gateway.
                report = report("", 0);
                final int before = queries.get();
                Await.until(() -> queries.get() >= before + 3);
                assertThrows(
                        NotReachableException.class, () -> gate.mutex("other").tryAcquire(Duration.ZERO));

                report = report(url[1], 1);
                try (HeldLock held = gate.mutex("orders").acquire()) {
                    assertEquals(0, held.write(new byte[1]).offset());
                }
            }
        }
    }

    private static String report(final String gateway, final int journals) {
        final Map<String, String> node =
                Map.of("role", "sequencer", "state", "READY", "journals", Integer.toString(journals));
        return new StatusReport(Map.of("gateway", gateway), List.of(node)).format();
    }

    private void serve(final ServerSocket status) {
        while (!status.isClosed()) {
            try (Socket client = status.accept()) {
                client.getOutputStream().write(report.getBytes(StandardCharsets.US_ASCII));
                queries.incrementAndGet();
            } catch (final IOException closed) {
                // The client has gone, or the test has ended.
            }
        }
    }
}
