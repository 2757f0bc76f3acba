package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.tls.HostNameCheck;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.tls.TlsFiles;
import io.fencegate.proxy.tls.TlsServer;
import io.fencegate.testsupport.Jvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.StandardConstants;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Host names that the JDK's TLS refuses: those with an underscore or a final dot. */
class HostNameTest {
    @ParameterizedTest
    @CsvSource({
        "Shop_Locks, shop_locks, shop-locks",
        "shop_locks, SHOP_LOCKS, *",
        "shop_locks.example, shop_locks.example, *.example",
        "shop_locks.a.example, *.a.example, shop_locks",
        "a.shop_net.b.example, *.shop_net.b.example, *.b.example"
    })
    void aNameMatchesExactlyOrByAWildcard(final String host, final String right, final String wrong) throws Exception {
        HostNameCheck.verify(host, (X509Certificate) certificateFor(right).certificate());
        final X509Certificate other = (X509Certificate) certificateFor(wrong).certificate();
        assertThrows(CertificateException.class, () -> HostNameCheck.verify(host, other));
    }

    @ParameterizedTest
    @CsvSource({
        "2, B.example, b.EXAMPLE, c.example",
        "2, *.a.example, b.a.example, c.b.a.example",
        "7, 10.0.0.2, 10.0.0.2, 10.0.0.3",
        "7, fd00::2, [FD00::2], [fd00::3]"
    })
    void aProxyKnowsWhichHostsItsCertificateNames(
            final int type, final String name, final String named, final String other, @TempDir final Path directory)
            throws Exception {
        final TestCertificate certificate =
                new TestCertificate("EC", Instant.now().plus(Duration.ofDays(1)), null, new GeneralName(type, name));
        final TlsFiles files = new TlsFiles(
                TestCertificate.write(directory.resolve("tls.crt"), certificate.certificatePem()),
                TestCertificate.write(directory.resolve("tls.key"), certificate.keyPem()),
                null);

        assertTrue(TlsServer.isFor(files, named));
        assertFalse(TlsServer.isFor(files, other));
    }

    /** A JVM reads the properties for its hosts file and its TLS extensions only once. */
    @ParameterizedTest
    @CsvSource({"TLSv1.2, true", "TLSv1.3, false"})
    @Tag("system")
    void onlyACertifiedNameConnects(final String protocol, final boolean isJdkProxy, @TempDir final Path directory)
            throws Exception {
        final Path hosts = Files.writeString(
                directory.resolve("hosts"), "127.0.0.1 localhost shop_locks shop_locks. other_locks\n");
        final List<String> command = Jvm.command(
                Handshakes.class,
                "-Djdk.net.hosts.file=" + hosts,
                "-Djdk.tls.client.protocols=" + protocol,
                "-Dio.netty.handler.ssl.noOpenSsl=" + isJdkProxy);
        command.add(directory.toString());
        Jvm.assertSucceeds(command, directory.resolve("output"));
    }

    private static TestCertificate certificateFor(final String name) throws Exception {
        return new TestCertificate(
                "EC", Instant.now().plus(Duration.ofDays(1)), null, new GeneralName(GeneralName.dNSName, name));
    }

    /** Runs a proxy and its clients. The proxy's refusal of a login shows that the handshake has succeeded. */
    static final class Handshakes extends ProxyFixture {
        public static void main(final String[] args) throws Exception {
            final Handshakes handshakes = new Handshakes();
            try {
                handshakes.run(Path.of(args[0]));
            } finally {
                handshakes.closeAndCheck();
            }
        }

        private void run(final Path directory) throws Exception {
            final TestCertificate server = certificateFor("shop_locks");
            final Path pem =
                    TestCertificate.write(directory.resolve("proxy.pem"), server.certificatePem() + server.keyPem());
            final Path otherCa = TestCertificate.write(
                    directory.resolve("ca.pem"), certificateFor("shop_locks").certificatePem());
            launch(new ProxyConfig(
                    LOOPBACK, pem, pem, null, false, false, 100, IDLE_TIMEOUT, ProxyConfig.JAVA_CLIENTS_DEFAULT));

            assertUnreachable("other_locks", pem, "DNS:other_locks");
            assertUnreachable("other_locks", pem, "DNS:other_locks");
            assertUnreachable("shop_locks", otherCa, "ca=FILE");
            assertEquals(0, proxy.counter(ProxyCounter.COMMANDS));

            // The second login resumes the session of the first.
            for (final String host : List.of("shop_locks", "shop_locks.")) {
                assertThrows(LoginRefusedException.class, () -> logIn(host, pem));
                assertEquals("+PONG", connect(socketThatSends(host, server)).call("PING"));
            }
        }

        /** OpenSSL's clients send any host as the server name. */
        private static SSLSocket socketThatSends(final String host, final TestCertificate trusted) throws Exception {
            final SSLSocket socket =
                    (SSLSocket) trusted.clientContext(null).getSocketFactory().createSocket();
            final SSLParameters parameters = socket.getSSLParameters();
            final byte[] name = host.getBytes(StandardCharsets.US_ASCII);
            parameters.setServerNames(List.of(new SNIServerName(StandardConstants.SNI_HOST_NAME, name) {}));
            socket.setSSLParameters(parameters);
            return socket;
        }

        private void assertUnreachable(final String host, final Path ca, final String cause) {
            final String message = assertThrows(NotReachableException.class, () -> logIn(host, ca))
                    .getMessage();
            assertTrue(message.contains(cause), message);
        }

        private void logIn(final String host, final Path ca) {
            final String url = "fencegate+tls://" + host + ":" + proxy.address().getPort() + "?ca=" + ca;
            new RelayLink(ConnectionString.parse(url).proxies().orElseThrow(), Login.of("alice", "wrong-horse-battery"))
                    .await(TimeUnit.SECONDS.toNanos(30))
                    .close();
        }
    }
}
