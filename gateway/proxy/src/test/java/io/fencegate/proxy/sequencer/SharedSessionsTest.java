package io.fencegate.proxy.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.link.HostSource;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.proxy.engine.SecuredServers;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streams share sessions with a real sequencer that requires logins. */
@Tag("system")
class SharedSessionsTest {
    private static final String SECRET = "correct horse battery";
    private static final Login ALICE = Login.of("alice", SECRET);
    private static final Login BOB = Login.of("bob", SECRET);
    private static final long WAIT_MS = 600_000;

    private static volatile boolean requiresLogins = true;
    private static SecuredServers servers;

    private final SharedSessions sessions = new SharedSessions(servers.clientConfig(), HostSource.NONE);

    @BeforeAll
    static void start(@TempDir final Path directory) throws IOException {
        final LoginVerifier verifier = LoginVerifier.of(
                SECRET.getBytes(UTF_8), new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN);
        final CredentialBook book =
                CredentialBook.NONE.with(ALICE.principal(), verifier).with(BOB.principal(), verifier);
        servers = new SecuredServers(directory, 1, () -> requiresLogins ? book : CredentialBook.NONE, () -> book);
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @AfterEach
    void close() {
        requiresLogins = true;
        sessions.close();
    }

    @Test
    void servesMoreClientsThanTheSequencerHasSessions() {
        final List<StreamClient> clients = new ArrayList<>();
        for (int i = 0; i < 4 * LoginConfig.SESSIONS_MAX_DEFAULT; i++) {
            clients.add(connect(ALICE, 1000 + i));
        }
        for (int i = 0; i < clients.size(); i++) {
            clients.get(i).acquire(1, "many-" + i, 0);
        }
        for (int i = 0; i < clients.size(); i++) {
            final StreamClient client = clients.get(i);
            final String name = "many-" + i;
            Await.until(() -> {
                // A new cluster may drop a response before it has reached feature level 7.
                client.acquire(1, name, 0);
                sessions.poll(System.nanoTime());
                return client.take().contains("Granted");
            });
        }
        assertEquals(
                clients.size(),
                clients.stream().map(client -> client.token).distinct().count());
    }

    @Test
    void anotherLoginGetsNeitherTheRightsNorTheResponsesOfAClientId() {
        final StreamClient alice = connect(ALICE, 1);
        final StreamClient bob = connect(BOB, 1);
        alice.acquire(1, "rights", 0);
        await(alice, "Granted");

        bob.acquire(1, "rights", 0);
        await(bob, "NOT_ALLOWED");
        await(open(Login.NONE, 1), "LOGIN_REQUIRED");
        await(open(Login.of("alice", "not her secret at all"), 1), "WRONG_CREDENTIALS");
        alice.expect();
    }

    @Test
    void anAnonymousSessionEndsOnceLoginsAreRequired() {
        requiresLogins = false;
        final StreamClient earlier = connect(Login.NONE, 21);

        requiresLogins = true;

        await(earlier, "LOGIN_REQUIRED");
        await(open(Login.NONE, 22), "LOGIN_REQUIRED");
    }

    @Test
    void theWaiterOfAClosedStreamIsSkipped() {
        final StreamClient holder = connect(ALICE, 11);
        final StreamClient dead = connect(ALICE, 12);
        final StreamClient live = connect(ALICE, 13);
        holder.acquire(1, "queue", 0);
        await(holder, "Granted");
        for (final StreamClient waiter : List.of(dead, live)) {
            waiter.acquire(1, "queue", WAIT_MS);
            await(waiter, "Queued");
        }

        dead.upstream.close();
        holder.release(2, "queue");

        await(live, "Granted");
        assertEquals(holder.token + 1, live.token);
    }

    private StreamClient open(final Login login, final long id) {
        return new StreamClient(id, listener -> sessions.of(login, null).open(StreamKind.SEQUENCER, 0, 0, listener));
    }

    private StreamClient connect(final Login login, final long id) {
        final StreamClient client = open(login, id);
        await(client, "connected");
        return client;
    }

    private void await(final StreamClient client, final String expected) {
        final List<String> received = new ArrayList<>();
        Await.until(() -> {
            sessions.poll(System.nanoTime());
            received.addAll(client.take());
            received.removeIf("KeepAlive"::equals);
            return !received.isEmpty();
        });
        assertEquals(List.of(expected), received);
    }
}
