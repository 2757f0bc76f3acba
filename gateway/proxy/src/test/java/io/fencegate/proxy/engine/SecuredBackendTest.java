package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.link.HostSource;
import io.fencegate.client.login.Login;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.proxy.backend.Backend;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.engine.call.BackendLimits;
import io.fencegate.proxy.engine.login.LoginProbes;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backend whose servers require logins, have few fences, and lack one partition. */
@Tag("system")
class SecuredBackendTest {
    private static final String SECRET = "correct horse battery";
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TTL_MS = TestConnection.TTL_MS;
    private static final Principal BOB = new Principal("bob");

    private static volatile CredentialBook credentials = CredentialBook.NONE;
    private static SecuredServers servers;

    private final Backends backends = new Backends();

    @BeforeAll
    static void start(@TempDir final Path directory) throws IOException {
        for (final String principal : List.of("alice", "bob", "carol", "sequencer-only")) {
            setSecret(principal, SECRET);
        }
        credentials = credentials.limited(BOB, new NamePrefix("bob/"));
        servers = new SecuredServers(
                directory, 2, () -> credentials, () -> credentials.without(new Principal("sequencer-only")));
    }

    private static void setSecret(final String principal, final String secret) {
        final byte[] salt = new byte[LoginVerifier.SALT_LENGTH];
        new SecureRandom().nextBytes(salt);
        final byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        credentials =
                credentials.with(new Principal(principal), LoginVerifier.of(bytes, salt, LoginVerifier.ITERATIONS_MIN));
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @AfterEach
    void close() {
        backends.close();
    }

    private ClientBackend start(final int sessionsMax, final long idleNs, final long loginValidNs) {
        return backends.start(
                servers.clientConfig(), new BackendLimits(100, 1 << 20, 1 << 20, sessionsMax, idleNs, loginValidNs));
    }

    private TestConnection logIn(final Backend backend, final String principal) {
        final TestConnection connection = backends.connect(backend);
        connection.login(principal, SECRET).value();
        return connection;
    }

    @Test
    void runsEachConnectionWithItsPrincipalsRights() {
        final ClientBackend backend = backends.start(servers.clientConfig());
        final String name = SecuredServers.nameIn(0, "rights");
        final TestConnection anonymous = backends.connect(backend);
        assertEquals("LOGIN_REQUIRED", anonymous.acquire(name, TTL_MS, 0).verdict());
        assertEquals("LOGIN_REQUIRED", anonymous.get(name).verdict());
        assertEquals(
                "WRONG_CREDENTIALS", anonymous.login("sequencer-only", SECRET).verdict());

        final TestConnection alice = logIn(backend, "alice");
        final TestConnection bob = logIn(backend, "bob");
        assertEquals("NOT_ALLOWED", bob.acquire(name, TTL_MS, 0).verdict());
        final String ticket = alice.lock(name);
        assertEquals(0, alice.append(ticket, 0, "a").value());
        assertEquals("alice", alice.holder(name).value().identity().principal().name());
        assertEquals("NOT_ALLOWED", bob.append(ticket, Caller.ANY_OFFSET, "b").verdict());
        assertEquals("NOT_ALLOWED", bob.release(ticket).verdict());
        assertEquals(
                "LOGIN_REQUIRED",
                anonymous.append(ticket, Caller.ANY_OFFSET, "b").verdict());

        final Reply<Void> wrong = bob.login("alice", "not her secret at all");
        assertEquals("WRONG_CREDENTIALS", wrong.verdict());
        assertFalse(wrong.failure().message().contains("not her secret"));
        assertEquals("NOT_ALLOWED", bob.get(name).verdict());
        logIn(backend, "alice");
        assertEquals(2, backend.loginCount());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void admitsALoginWhileOneKindOfServerIsDown(final boolean isSequencerDown, @TempDir final Path directory)
            throws IOException {
        try (SecuredServers own = new SecuredServers(directory, 1, () -> credentials, () -> credentials);
                Backends proxies = new Backends()) {
            final TestConnection before = proxies.connect(proxies.start(own.clientConfig()));
            before.login("alice", SECRET).value();
            final String ticket = before.lock("orders");
            if (isSequencerDown) {
                own.stopSequencer();
            } else {
                own.stopGateway();
            }

            final TestConnection after = proxies.connect(proxies.start(own.clientConfig()));
            assertEquals(
                    "WRONG_CREDENTIALS",
                    after.login("alice", "not her secret at all").verdict());
            after.login("alice", SECRET).value();
            assertNull((isSequencerDown ? after.append(ticket, 0, "a") : after.renew(ticket)).failure());
            assertTrue(isAcceptedByProbe(own, SECRET));
            assertFalse(isAcceptedByProbe(own, "not her secret at all"));
        }
    }

    private static boolean isAcceptedByProbe(final SecuredServers probed, final String secret) {
        final ClientConfig config =
                probed.clientConfig().withLogin(Login.of("alice", secret).requiringServerSignature());
        final List<Boolean> results = new ArrayList<>();
        try (LoginProbes probes = new LoginProbes(config, HostSource.NONE)) {
            probes.add(new LoginProbes.Job(config, false, probe -> results.add(probe.isAccepted())));
            probes.runAll();
        }
        assertEquals(1, results.size());
        return results.get(0);
    }

    @Test
    @Tag("full")
    void staysReadyWithOnePartitionAndCountsTheOther() {
        final ClientBackend backend = start(2, SECOND_NS, SECOND_NS);
        logIn(backend, "alice");
        backends.runUntil(() -> backend.unreachableServer() == null);

        final ProxyCounters counters = new ProxyCounters();
        backend.publish(counters);
        assertEquals(2, counters.get(ProxyCounter.PARTITIONS));
        assertEquals(1, counters.get(ProxyCounter.PARTITIONS_UNREACHABLE));
        assertEquals(1, counters.get(ProxyCounter.PRINCIPALS));
        assertEquals(2, counters.get(ProxyCounter.PRINCIPALS_MAX));
    }

    @Test
    void stopsAdmittingAChangedSecretAndBoundsItsLogins() {
        final ClientBackend backend = start(1, SECOND_NS / 10, SECOND_NS / 10);
        final TestConnection carol = logIn(backend, "carol");
        assertEquals(
                "OVERLOADED", backends.connect(backend).login("alice", SECRET).verdict());
        setSecret("carol", "a different secret");
        Await.until(() -> {
            final TestConnection next = backends.connect(backend);
            final Failure failure = next.login("carol", SECRET).failure();
            next.caller().close();
            return failure != null && failure.verdict().equals("WRONG_CREDENTIALS");
        });
        Await.until(() -> carol.holder("logged-in-before").failure() != null);
        carol.caller().close();
        backends.runUntil(() -> backend.loginCount() == 0);
    }

    @Test
    void keepsTheFenceOfALiveHolderAndServesOnePartitionWithoutTheOther() {
        final ClientConfig config = servers.clientConfig().withCredentials("alice", SECRET);
        final BackendLimits limits = new BackendLimits(100, 1 << 20, 1 << 20, 1, 1, 1);
        final ClientBackend failing = backends.start(config, limits);
        final ClientBackend backend = backends.start(config, limits);
        final TestConnection connection = backends.connect(backend);
        final String stayed = connection.lock(SecuredServers.nameIn(0, "stayed"));
        final String movedName = SecuredServers.nameIn(0, "moved");
        final String moved = backends.connect(failing).lock(movedName);
        backends.stop(failing);
        final long serialReads = servers.responses(Verdict.NO_RECORD);
        connection.renew(moved).value();
        // The renewal checks in the background whether the resource has a record.
        backends.runUntil(() -> backend.ownSession().calls == 0);
        assertEquals(serialReads, servers.responses(Verdict.NO_RECORD), "moved holders must not queue for one read");

        final Reply<StoredRecord> delayed = backends.connect(backend).get(SecuredServers.nameIn(1, "down"));
        assertNull(connection.get(movedName).value());
        assertFalse(delayed.isDone());
        for (int i = 0; i < 3 * SecuredServers.FENCES_MAX; i++) {
            connection
                    .release(connection.lock(SecuredServers.nameIn(0, "brief-" + i)))
                    .value();
        }
        assertEquals(0, connection.append(stayed, 0, "a").value());
        assertEquals(0, connection.append(moved, 0, "a").value());
    }
}
