package io.fencegate.verification.harness.workload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Token;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.client.Clients;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** A remote holder and a mock of the proxy. */
final class RemoteHolderTest {
    private static final Grant GRANT = new Grant("shared", Token.of(1, 2), 7, 2_500, 0);

    /** Longer than the holder's first timeout, as a long page takes on an overloaded host. */
    private static final long READ_MS = 1_000;

    @Test
    void aReadThatAlwaysOutlastsTheFirstTimeoutCompletes() throws IOException {
        final Clients clients = new Clients();
        final Coverage<Case> coverage = new Coverage<>(Case.class);
        final RemoteHistory history = new RemoteHistory(clients.recorder());
        final ExecutorService threads = Executors.newCachedThreadPool();

        try (ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            threads.submit(() -> accept(proxy, threads));

            RemoteHolder.pair(GRANT.resource(), history, coverage, new Random(1), proxy.getLocalPort())
                    .get(0)
                    .start(clients);

            Await.until("a take-over", () -> coverage.count(Case.TAKE_OVER) > 0);
        } finally {
            clients.stop();
            threads.shutdownNow();
        }

        clients.check();
        assertEquals(1, coverage.count(Case.TAKE_OVER));
    }

    private static Void accept(final ServerSocket proxy, final ExecutorService threads) throws IOException {
        while (true) {
            final Socket connection = proxy.accept();
            threads.submit(() -> serve(connection));
        }
    }

    /** Grants the lock of a resource with one record, and returns that slowly. Other commands get no reply. */
    private static Void serve(final Socket connection) throws IOException, InterruptedException {
        try (connection) {
            final BufferedReader in =
                    new BufferedReader(new InputStreamReader(connection.getInputStream(), ISO_8859_1));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.equals("FG.ACQUIRE")) {
                    reply(connection, "*3", "+" + Ticket.format(GRANT), "+" + GRANT.token(), ":1");
                } else if (line.equals("FG.READ")) {
                    Thread.sleep(READ_MS);
                    reply(connection, "*1", "*3", ":0", "+" + Token.of(1, 1), "+payload");
                }
            }
        }
        return null;
    }

    private static void reply(final Socket connection, final String... lines) throws IOException {
        connection.getOutputStream().write((String.join("\r\n", lines) + "\r\n").getBytes(ISO_8859_1));
    }
}
