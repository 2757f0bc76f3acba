package io.fencegate.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.harness.TcpForwarder;
import io.fencegate.proxy.engine.SecuredServers;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a Java client and a proxy accept, on servers that require logins. */
class JavaClientLoginTest {
    private static final String SECRET = "correct-horse-battery";
    private static final String ALICE = "alice:" + SECRET + "@";
    private static final Instant TOMORROW = Instant.now().plus(Duration.ofDays(1));

    @TempDir
    private static Path directory;

    private static CredentialBook credentials;
    private static SecuredServers servers;
    private static TlsProxy proxy;

    @BeforeAll
    static void start() throws Exception {
        final LoginVerifier verifier = LoginVerifier.of(
                SECRET.getBytes(UTF_8), new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN);
        credentials = CredentialBook.NONE
                .with(new Principal("alice"), verifier)
                .with(new Principal("bob"), verifier)
                .limited(new Principal("bob"), new NamePrefix("bob/"));
        servers = new SecuredServers(directory, 1, () -> credentials, () -> credentials);
        proxy = TlsProxy.start(servers.clientConfig().withCredentials("alice", SECRET));
    }

    @AfterAll
    static void stop() {
        proxy.close();
        servers.close();
    }

    @Test
    void eachClientHasItsOwnPrincipalAndLabel() throws Exception {
        try (FencegateConnection alice = FencegateConnection.connect(proxy.url(ALICE, proxy.port()) + "&label=first");
                FencegateConnection bob = FencegateConnection.connect(proxy.url("bob:" + SECRET + "@", proxy.port()));
                HeldLock held = alice.lock("own").acquire()) {
            held.write(new byte[1]);
            assertEquals(
                    Verdict.NOT_ALLOWED,
                    assertThrows(RefusedException.class, () -> bob.read("own")).verdict());
            final String denial = bob.election("own").leader().orElseThrow().toString();
            assertTrue(denial.contains("alice") && denial.contains("first"), denial);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', LOGIN_REQUIRED", "alice:wrong-horse-battery@, WRONG_CREDENTIALS"})
    void aClientNeverGetsTheLoginOfTheProxy(final String login, final LoginRefusal refusal) {
        final LoginRefusedException refused = assertThrows(
                LoginRefusedException.class, () -> FencegateConnection.connect(proxy.url(login, proxy.port())));
        assertEquals(refusal, refused.refusal());
        assertFalse(refused.getMessage().contains("horse"), refused.getMessage());
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aBackgroundConnectionThrowsItsRefusalUntilTheLoginFileIsCorrected() throws Exception {
        final Path login = write("background.login", "alice:wrong-horse-battery");
        try (FencegateConnection gate =
                FencegateConnection.connectInBackground(proxy.url() + "&timeout=1h&credentials=" + login)) {
            assertThrows(LoginRefusedException.class, () -> gate.mutex("late").acquire());
            assertThrows(LoginRefusedException.class, () -> gate.lock("late").tryLock());
            assertThrows(
                    LoginRefusedException.class, () -> gate.election("late").leader());
            assertThrows(LoginRefusedException.class, () -> gate.read("late"));
            assertThrows(LoginRefusedException.class, () -> gate.read("late", 0, record -> {}));
            assertThrows(LoginRefusedException.class, () -> gate.list(""));

            TestCertificate.write(login, "alice:" + SECRET);
            Await.until(() -> gate.failure().isEmpty());
            assertTrue(gate.mutex("late").write(new byte[1]).verdict().isSuccess());
        }
    }

    @Test
    @Tag("system")
    void theFirstTimedAcquireOfADistantBackgroundConnectionGetsAFreeLock() throws Exception {
        final String url = proxy.distantUrl(ALICE, Duration.ofMillis(400), Long.MAX_VALUE) + "&timeout=1m";
        try (FencegateConnection gate = FencegateConnection.connectInBackground(url)) {
            assertTrue(gate.lock("distant").tryLock(0, TimeUnit.SECONDS));
            gate.lock("distant").unlock();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHolderReconnectsAlthoughItsCaFileHasBecomeUnusable(final boolean isDeleted) throws Exception {
        final Path ca = Files.copy(proxy.pem(), directory.resolve("ca-" + isDeleted));
        try (TcpForwarder link = new TcpForwarder(proxy.port());
                FencegateConnection gate = FencegateConnection.connect(
                        "fencegate+tls://" + ALICE + "127.0.0.1:" + link.port() + "?ca=" + ca);
                HeldLock held = gate.mutex("renewed-ca").acquire()) {
            if (isDeleted) {
                Files.delete(ca);
            } else {
                Files.writeString(ca, "");
            }
            link.breakAndForwardTo(proxy.port());

            assertTrue(held.write(new byte[1]).verdict().isSuccess());
        }
    }

    @Test
    void aCertificateMustBeTrustedAndNameTheHost() throws Exception {
        final long failures = proxy.counter(ProxyCounter.LOGIN_FAILURES);
        assertUnreachable("fencegate+tls://alice:wrong-horse-battery@127.0.0.1:" + proxy.port(), "ca=FILE");
        assertEquals(failures, proxy.counter(ProxyCounter.LOGIN_FAILURES), "the secret was sent");

        final TestCertificate other =
                new TestCertificate("EC", TOMORROW, null, new GeneralName(GeneralName.dNSName, "other.example.com"));
        try (TlsProxy misnamed = new TlsProxy(servers.clientConfig(), other, null, 1)) {
            assertUnreachable(misnamed.url(ALICE, misnamed.port()), "No subject alternative names matching");
        }
    }

    @Test
    void aNameGoesToItsPartitionAndOneThatIsDownHoldsUpNoOther(@TempDir final Path own) throws Exception {
        try (SecuredServers halved = new SecuredServers(own, 2, () -> credentials, () -> credentials);
                TlsProxy relay = TlsProxy.start(halved.clientConfig());
                FencegateConnection gate = FencegateConnection.connect(relay.url(ALICE, relay.port()));
                HeldLock held = gate.mutex(SecuredServers.nameIn(0, "up")).acquire()) {
            assertThrows(NotReachableException.class, () -> gate.read(SecuredServers.nameIn(1, "down")));
            assertTrue(held.write(new byte[1]).verdict().isSuccess());
        }
    }

    @Test
    void theWrongSchemeIsNamed() {
        assertUnreachable("fencegate+tcp://127.0.0.1:" + proxy.port() + "?timeout=2s", "needs fencegate+tls://");
    }

    @ParameterizedTest
    @CsvSource({"EC, false", "EC, true", "RSA, true"})
    void aClientPresentsItsCertificate(final String algorithm, final boolean isTraditional) throws Exception {
        final TestCertificate own = new TestCertificate(algorithm, TOMORROW);
        final Path certificate = write("client.crt", own.certificatePem());
        final Path key = write("client.key", isTraditional ? own.traditionalKeyPem() : own.keyPem());
        try (TlsProxy strict = new TlsProxy(servers.clientConfig(), new TestCertificate(), certificate, 1)) {
            final String url = strict.url(ALICE, strict.port());
            try (FencegateConnection gate = FencegateConnection.connect(url + "&cert=" + certificate + "&key=" + key)) {
                assertTrue(gate.mutex("certified").write(new byte[1]).verdict().isSuccess());
            }
            assertUnreachable(url + "&timeout=2s", "cert=");
            assertEquals(
                    "Cannot use cert=" + certificate
                            + ": it has no private key in PEM format; name that file with key=",
                    assertThrows(
                                    IllegalArgumentException.class,
                                    () -> FencegateConnection.connectInBackground(url + "&cert=" + certificate))
                            .getMessage());
        }
    }

    @Test
    void oneClientPastTheLimitIsRefusedWithTheSettingOrMovesOn() throws Exception {
        final TestCertificate shared = new TestCertificate();
        try (TlsProxy small = new TlsProxy(servers.clientConfig(), shared, null, 1);
                TlsProxy next = new TlsProxy(servers.clientConfig(), shared, null, 1)) {
            final FencegateConnection first = FencegateConnection.connect(small.url(ALICE, small.port()));
            try (first) {
                assertUnreachable(small.url(ALICE, small.port()) + "&timeout=1h", "proxy.java.clients=1");
                FencegateConnection.connect(small.url(ALICE, small.port(), next.port()))
                        .close();
            }
            Await.until(() -> small.counter(ProxyCounter.JAVA_CLIENTS) == 0);
            FencegateConnection.connect(small.url(ALICE, small.port())).close();
        }
    }

    private static Path write(final String name, final String text) throws IOException {
        return TestCertificate.write(directory.resolve(name), text);
    }

    private static void assertUnreachable(final String url, final String cause) {
        final String message = assertThrows(NotReachableException.class, () -> FencegateConnection.connect(url))
                .getMessage();
        assertTrue(message.contains(cause), message);
    }
}
