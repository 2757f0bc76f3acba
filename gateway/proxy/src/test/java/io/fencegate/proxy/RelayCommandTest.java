package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a connection becomes a relay, and how that ends. */
class RelayCommandTest extends ProxyFixture {
    private static final String OPEN_SEQUENCER = "\f\0\0\0\1\0\0\0\1" + "\0".repeat(12);

    @Test
    void itNeedsTheRequiredLoginAndAKnownVersion() throws IOException {
        launch(new ProxyConfig(
                LOOPBACK, null, null, null, true, false, 10, IDLE_TIMEOUT, ProxyConfig.JAVA_CLIENTS_DEFAULT));
        final RawClient client = connect();
        client.send("FG.RELAY", "1").expectError("NOAUTH");
        assertEquals("+OK", client.call("AUTH", "alice", FakeBackend.SECRET));
        client.send("FG.RELAY", "2").expectError("UNSUPPORTED");
        assertTrue(client.call("FG.RELAY", "1").startsWith("+OK 1,3 "));
        awaitCounter(ProxyCounter.CONNECTIONS, 0);
    }

    @Test
    void aProxyThatIsCutOffOrStoppingReportsThat() throws IOException {
        launch();
        backend.unreachableServer = "sequencer";
        assertTrue(reportsUnready());
        backend.unreachableServer = null;
        assertFalse(reportsUnready());
        assertTrue(proxy.moveClients(Duration.ofMinutes(1)));
        assertTrue(reportsUnready());
    }

    private boolean reportsUnready() throws IOException {
        skip(Duration.ofSeconds(1));
        return connect().call("FG.RELAY", "1").endsWith(" UNREADY");
    }

    /** BoringSSL sends its session tickets with the first reply, and Netty completes that write late. */
    @Test
    void itMayFollowTheFirstReplyOverTls(@TempDir final Path directory) throws Exception {
        final TestCertificate certificate = new TestCertificate();
        final Path pem = TestCertificate.write(
                directory.resolve("proxy.pem"), certificate.certificatePem() + certificate.keyPem());
        launch(new ProxyConfig(
                LOOPBACK, pem, pem, null, false, false, 100, IDLE_TIMEOUT, ProxyConfig.JAVA_CLIENTS_DEFAULT));
        for (int i = 0; i < 20; i++) {
            final RawClient client =
                    connect(certificate.clientContext(null).getSocketFactory().createSocket());
            assertEquals("+PONG", client.call("PING"));
            assertTrue(client.call("FG.RELAY", "1").startsWith("+OK "));
        }
    }

    @Test
    void itIsRefusedInAPipeline() throws IOException {
        launch();
        connect()
                .write(RawClient.encode("FG.RELAY", "1") + RawClient.encode("PING"))
                .expectEnd();
        assertEquals(0, proxy.counter(ProxyCounter.JAVA_CLIENTS));
    }

    @Test
    void aSilentClientLosesItsSessionsButNotForAPauseOfTheProxy() throws IOException {
        launch();
        final RawClient client = startRelay();
        skip(Duration.ofMinutes(1));
        assertEquals(1, backend.servers.openCount());

        for (int second = 0; second < 11; second++) {
            skip(Duration.ofSeconds(1));
        }
        assertEquals(0, backend.servers.openCount());
        assertTrue(client.socket.getInputStream().readAllBytes().length > 0);
    }

    @Test
    void anInvalidFrameEndsOnlyItsConnection() throws IOException {
        launch();
        startRelay();
        final RawClient client = connect();
        assertTrue(client.call("FG.RELAY", "1").startsWith("+OK 1,3 "));
        client.write("\377\377\377\177\1\0\0\0\3");

        awaitCounter(ProxyCounter.PROTOCOL_ERRORS, 1);
        awaitCounter(ProxyCounter.JAVA_CLIENTS, 1);
        assertEquals(1, backend.servers.openCount());
    }

    private RawClient startRelay() throws IOException {
        final RawClient client = connect();
        assertTrue(client.call("FG.RELAY", "1").startsWith("+OK 1,3 "));
        client.write(OPEN_SEQUENCER);
        Await.until(() -> backend.servers.openCount() == 1);
        return client;
    }
}
