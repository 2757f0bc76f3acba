package io.fencegate.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.Feed;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Follower;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.harness.TcpForwarder;
import io.fencegate.proxy.engine.SecuredServers;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java client keeps its locks, writers and follows when a new secret reaches it before or after the servers. */
@Tag("system")
class LoginRotationTest {
    private static final String OLD = "the old secret of alice";
    private static final String NEW = "the new secret of alice";
    private static final int REFUSALS = 3;

    @TempDir
    private Path directory;

    private volatile CredentialBook credentials = bookOf(OLD);
    private SecuredServers servers;

    @BeforeEach
    void start() throws IOException {
        servers = new SecuredServers(directory, 1, () -> credentials, () -> credentials);
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    @Test
    void throughAProxy() throws Exception {
        final Path file = TestCertificate.write(directory.resolve("login"), "alice:" + OLD);
        final AtomicInteger followed = new AtomicInteger();
        try (TlsProxy proxy = TlsProxy.start(servers.clientConfig());
                TcpForwarder balancer = new TcpForwarder(proxy.port());
                FencegateConnection gate = FencegateConnection.connect(
                        proxy.url("", balancer.port()) + "&timeout=60s&ttl=1h&credentials=" + file);
                HeldLock held = gate.mutex("orders").acquire()) {
            final Follower follower = gate.follow("orders", 0, record -> followed.incrementAndGet());
            Files.writeString(file, "alice:" + NEW);
            balancer.breakAndForwardTo(proxy.port());
            held.write("the file is early".getBytes(UTF_8));
            assertThrows(
                    LoginRefusedException.class,
                    () -> FencegateConnection.connect(proxy.url() + "&credentials=" + file));

            Files.writeString(file, "alice:" + OLD);
            credentials = bookOf(NEW);
            Await.until(() -> isRefusedByProxy(proxy.url()));
            balancer.breakAndForwardTo(proxy.port());
            Await.until(() -> gate.failure().orElse(null) instanceof LoginRefusedException);
            Files.writeString(file, "alice:" + NEW);
            held.write("the file is late".getBytes(UTF_8));

            assertTrue(gate.mutex("other").write(new byte[1]).verdict().isSuccess());
            assertTrue(held.isConfirmed());
            Await.until(() -> followed.get() == 2);
            follower.close();
        }
    }

    /** A secret in the URL has no grace period. */
    @Test
    void aFollowAndAFeedEndWhenTheProxyRefusesTheirSecret() throws Exception {
        try (TlsProxy proxy = TlsProxy.start(servers.clientConfig());
                TcpForwarder balancer = new TcpForwarder(proxy.port());
                FencegateConnection gate = FencegateConnection.connect(
                        proxy.url("alice:" + OLD.replace(" ", "%20") + "@", balancer.port()) + "&timeout=60s");
                Feed feed = gate.feed("", FeedBookmark.START)) {
            final Follower follower = gate.follow("orders", 0, record -> {});

            credentials = bookOf(NEW);
            Await.until(() -> isRefusedByProxy(proxy.url()));
            balancer.breakAndForwardTo(proxy.port());

            final RefusedException refused = assertThrows(RefusedException.class, () -> {
                Await.until(() -> !feed.poll(Duration.ofMillis(10)).records().isEmpty());
            });
            assertEquals(Verdict.WRONG_CREDENTIALS, refused.verdict());
            Await.until(follower.completion()::isDone);
            assertEquals(
                    Verdict.WRONG_CREDENTIALS,
                    ((RefusedException) follower.completion().exceptionNow()).verdict());
        }
    }

    @Test
    void directly() {
        final AtomicInteger oldReadsLeft = new AtomicInteger(Integer.MAX_VALUE);
        final Login login = Login.of("alice", OLD)
                .reloadingFrom(() -> (oldReadsLeft.getAndDecrement() > 0 ? OLD : NEW).getBytes(UTF_8));
        try (FencegateClient client =
                FencegateClient.connect(servers.clientConfig().withLogin(login))) {
            final Grant grant =
                    client.acquire("orders", Duration.ofHours(1), Duration.ZERO).grant();
            final FencedWriter writer = client.open(grant);

            credentials = bookOf(NEW);
            oldReadsLeft.set(2 * REFUSALS);
            client.leaseCalls().link().drop(System.nanoTime());
            client.gatewayLinks().get(0).session().lose("closed=test");
            assertEquals(grant.token(), client.describe("orders").token());
            writer.write(new byte[1]);

            oldReadsLeft.set(Integer.MAX_VALUE);
            final AtomicInteger replayed = new AtomicInteger();
            try (RecordReplay replay = client.replay(ReplayRange.of("orders"))) {
                replay.readAll(record -> replayed.incrementAndGet());
            }
            assertEquals(1, replayed.get());
        }
    }

    /** A proxy admits a retired secret for a few more seconds. */
    private static boolean isRefusedByProxy(final String url) {
        final ProxyAddresses addresses = ConnectionString.parse(url).proxies().orElseThrow();
        try {
            new RelayLink(addresses, Login.of("alice", OLD))
                    .await(TimeUnit.MINUTES.toNanos(1))
                    .close();
            return false;
        } catch (final LoginRefusedException refused) {
            return true;
        }
    }

    private static CredentialBook bookOf(final String secret) {
        final byte[] salt = new byte[LoginVerifier.SALT_LENGTH];
        return CredentialBook.NONE.with(
                new Principal("alice"), LoginVerifier.of(secret.getBytes(UTF_8), salt, LoginVerifier.ITERATIONS_MIN));
    }
}
