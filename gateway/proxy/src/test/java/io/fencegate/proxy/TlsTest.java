package io.fencegate.proxy;

import static io.fencegate.proxy.TestCertificate.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.metrics.ProxyCounter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS from PEM files: key formats, client certificates, reloads, and clients that do not complete a handshake. */
@Tag("system")
class TlsTest extends ProxyFixture {
    @TempDir
    Path directory;

    private Path certificateFile;
    private Path keyFile;
    private TestCertificate server;

    @BeforeEach
    void writeFiles() throws Exception {
        server = new TestCertificate();
        certificateFile = write(directory.resolve("certificate.pem"), server.certificatePem());
        keyFile = write(directory.resolve("key.pem"), server.keyPem());
    }

    @ParameterizedTest
    @CsvSource({"RSA, TLSv1.2", "EC, TLSv1.3"})
    @Tag("full")
    void aTraditionalKeyServesLargeRequests(final String algorithm, final String protocol) throws Exception {
        server = new TestCertificate(algorithm, Instant.now().plus(Duration.ofDays(1)));
        write(certificateFile, server.certificatePem());
        write(keyFile, server.traditionalKeyPem());
        launch(config(null, 1));
        final SSLSocket socket =
                (SSLSocket) server.clientContext(null).getSocketFactory().createSocket();
        socket.setEnabledProtocols(new String[] {protocol});
        final RawClient client = connect(socket);
        final String large = "x".repeat(1 << 20);
        assertEquals("'" + large + "'", client.call("ECHO", large));
        connect(server, null).expectError("TOO_MANY_CONNECTIONS");
        assertEquals("+OK", client.call("QUIT"));
        client.expectEnd();
    }

    /** With BoringSSL, Netty reports the first write in a later task. That must precede the report of the socket's close. */
    @Test
    void aLeaseInTheFirstReplyOutlivesItsConnection() throws Exception {
        launch(config(null, 10));
        final RawClient holder = connect(server, null).write("FG.ACQUIRE a 50\n");
        final FakeBackend.Pending acquire = backend.expect("acquire a 50 0");
        final CompletableFuture<Void> resumed = new CompletableFuture<>();
        runAndPause(() -> acquire.succeedNow(new Acquired("t", 7, 0)), resumed);
        try {
            assertEquals("['t' '7' :0]", holder.reply());
            holder.reset();
        } finally {
            resumed.complete(null);
        }
        awaitCounter(ProxyCounter.CONNECTIONS, 0);
        assertTrue(backend.calls.isEmpty());
    }

    @Test
    void aClientNeedsACertificateOfTheConfiguredIssuer() throws Exception {
        final TestCertificate known = new TestCertificate();
        launch(config(write(directory.resolve("ca.pem"), known.certificatePem()), 10));
        assertEquals("+PONG", connect(server, known).call("PING"));
        assertThrows(IOException.class, () -> connect(server, null).call("PING"));
        assertThrows(
                IOException.class, () -> connect(server, new TestCertificate()).call("PING"));
        awaitCounter(ProxyCounter.TLS_HANDSHAKE_FAILURES, 2);
        assertEquals(1, proxy.counter(ProxyCounter.COMMANDS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aSessionIsNotResumedAfterItsIssuerWasRemoved(final String protocol) throws Exception {
        final TestCertificate known = new TestCertificate();
        final Path authorities = write(directory.resolve("ca.pem"), known.certificatePem());
        launch(config(authorities, 10));
        final SSLContext client = server.clientContext(known);
        final long createdMs = ping(client, protocol).getCreationTime();
        assertEquals(createdMs, ping(client, protocol).getCreationTime(), "the client resumes its session");

        write(authorities, new TestCertificate().certificatePem());
        awaitCounter(ProxyCounter.TLS_RELOADS, 1);

        assertThrows(IOException.class, () -> ping(client, protocol));
    }

    private SSLSession ping(final SSLContext client, final String protocol) throws IOException {
        final SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket();
        socket.setEnabledProtocols(new String[] {protocol});
        assertEquals("+PONG", connect(socket).call("PING"));
        return socket.getSession();
    }

    @Test
    void changedFilesApplyOnceTheyMatch() throws Exception {
        launch(config(null, 10));
        final RawClient old = connect(server, null);
        assertEquals("+PONG", old.call("PING"));
        final TestCertificate next = new TestCertificate();
        write(certificateFile, next.certificatePem());
        awaitCounter(ProxyCounter.TLS_RELOAD_FAILURES, 1);
        assertEquals("+PONG", connect(server, null).call("PING"));
        write(keyFile, next.keyPem());
        awaitCounter(ProxyCounter.TLS_RELOADS, 1);
        assertEquals("+PONG", connect(next, null).call("PING"));
        assertEquals("+PONG", old.call("PING"));
    }

    @Test
    void aChainThatClientsWouldRejectDoesNotReplaceAWorkingOne() throws Exception {
        final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        final GeneralName host = new GeneralName(GeneralName.dNSName, "gate.example");
        final TestCertificate authority = new TestCertificate("EC", tomorrow, new TestCertificate(), host);
        // One file has the key and the chain, so that they change together.
        keyFile = certificateFile;
        install(new TestCertificate("EC", tomorrow, authority, host), authority);
        launch(config(null, 10));

        final GeneralName other = new GeneralName(GeneralName.dNSName, "other.example");
        final TestCertificate expired = new TestCertificate("EC", Instant.now().minusSeconds(60), authority, host);
        final List<List<TestCertificate>> rejected = List.of(
                List.of(new TestCertificate("EC", tomorrow, authority, host)),
                List.of(new TestCertificate("EC", tomorrow.plus(Duration.ofDays(2)), authority, host), authority),
                List.of(new TestCertificate("EC", tomorrow, authority, other), authority),
                List.of(new TestCertificate("EC", tomorrow, expired, host), expired, authority),
                List.of(new TestCertificate("EC", tomorrow, authority, host), new TestCertificate()));
        for (int i = 0; i < rejected.size(); i++) {
            install(rejected.get(i).toArray(TestCertificate[]::new));
            awaitCounter(ProxyCounter.TLS_RELOAD_FAILURES, i + 1);
            assertEquals(0, proxy.counter(ProxyCounter.TLS_RELOADS));
        }

        final GeneralName wildcard = new GeneralName(GeneralName.dNSName, "*.example");
        install(new TestCertificate("EC", tomorrow, authority, wildcard), authority);
        awaitCounter(ProxyCounter.TLS_RELOADS, 1);
    }

    private void install(final TestCertificate... chain) throws IOException {
        write(keyFile, Stream.of(chain).map(TestCertificate::certificatePem).reduce(chain[0].keyPem(), String::concat));
    }

    @Test
    void plainTextAndAStalledHandshakeAreClosed() throws Exception {
        launch(config(null, 10));
        connect().send("AUTH", "alice", FakeBackend.SECRET);
        awaitCounter(ProxyCounter.TLS_HANDSHAKE_FAILURES, 1);
        awaitCounter(ProxyCounter.CONNECTIONS, 0);
        connect().write("\u0016\u0003\u0001\u0001\0");
        final RawClient idle = connect(server, null);
        assertEquals("+PONG", idle.call("PING"));
        skip(STALL_TIMEOUT);
        awaitCounter(ProxyCounter.CONNECTIONS, 1);
        assertEquals(1, proxy.counter(ProxyCounter.CONNECTIONS_TIMED_OUT));
        assertEquals(0, proxy.counter(ProxyCounter.CONNECTIONS_FAILED));
        assertEquals("+PONG", idle.call("PING"));
    }

    @Test
    void unusableFilesAreRefusedAtTheStart() throws Exception {
        write(keyFile, new TestCertificate().keyPem());
        assertRefused("does not match");
        write(keyFile, server.keyPem().replace("PRIVATE", "ENCRYPTED PRIVATE"));
        assertRefused("openssl pkey");
        write(keyFile, server.keyPem().substring(0, 60));
        assertRefused("is truncated");
        write(keyFile, server.certificatePem());
        assertRefused("has no private key");
        Files.setPosixFilePermissions(write(keyFile, server.keyPem()), PosixFilePermissions.fromString("rw-rw-rw-"));
        assertRefused("chmod 600");
        final TestCertificate expired = new TestCertificate("EC", Instant.now().minusSeconds(60));
        write(keyFile, expired.keyPem());
        write(certificateFile, expired.certificatePem());
        assertRefused("expired at");
        Files.delete(certificateFile);
        assertRefused("does not exist");
        assertTrue(backend.isClosed);
    }

    private void assertRefused(final String reason) {
        final String message = assertThrows(IllegalArgumentException.class, () -> launch(config(null, 1)))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    private ProxyConfig config(final Path clientCa, final int connections) {
        return new ProxyConfig(
                LOOPBACK,
                certificateFile,
                keyFile,
                clientCa,
                false,
                false,
                connections,
                IDLE_TIMEOUT,
                ProxyConfig.JAVA_CLIENTS_DEFAULT);
    }

    private RawClient connect(final TestCertificate trusted, final TestCertificate own) throws Exception {
        return connect(trusted.clientContext(own).getSocketFactory().createSocket());
    }
}
