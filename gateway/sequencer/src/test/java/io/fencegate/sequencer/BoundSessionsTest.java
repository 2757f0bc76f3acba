package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.security.CredentialsSupplier;
import io.fencegate.cluster.aeron.SessionCloseRequest;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.core.login.Scram;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A session serves only the connection that logged in, and only while its principal exists. The clients are Aeron's. */
@Tag("system")
class BoundSessionsTest {
    private static final byte[] SECRET = {1, 2, 3};
    private static final Principal ALICE = new Principal("alice");
    private static final Principal BOB = new Principal("bob");
    private static final LoginVerifier VERIFIER =
            LoginVerifier.of(SECRET, new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN);

    /** No session expires during the test. */
    private static final ClusterTimings TIMINGS = new ClusterTimings(50, 1000, 300, 2000, 600_000);

    private volatile CredentialBook book =
            CredentialBook.NONE.with(ALICE, VERIFIER).with(BOB, VERIFIER);
    private long requestId;

    @Test
    void aSessionStaysWithItsClientUnderANewLeaderAndEndsWithItsPrincipal(@TempDir final Path directory) {
        try (SequencerTestCluster cluster = new SequencerTestCluster(directory, TIMINGS, () -> book);
                TestClient alice = new TestClient(directory.resolve("alice"), cluster.ingressEndpoints());
                TestClient bob = new TestClient(directory.resolve("bob"), cluster.ingressEndpoints())) {
            alice.logInWith(new Login(ALICE));
            bob.logInWith(new Login(BOB));
            assertFree(alice);
            final AeronCluster session = alice.session();
            assertCannotUse(bob, session);

            cluster.stop(cluster.awaitLeader());
            // Alice has not polled yet, so Bob is the first to name her session to the new leader.
            assertCannotUse(bob, session);
            Await.until(() -> session.pollEgress() > 0 && session.leaderMemberId() == cluster.awaitLeader());
            assertFree(alice);
            assertCannotUse(bob, session);
            assertFree(alice);
            assertFalse(session.isClosed(), "Alice had to log in again");

            final AeronCluster other = bob.session();
            book = book.without(ALICE);
            Await.until(() -> {
                alice.hear();
                return session.isClosed();
            });
            assertFree(bob);
            assertFalse(other.isClosed());
        }
    }

    /** Acquires a lease in another client's session, and closes that session. Neither may have an effect. */
    private void assertCannotUse(final TestClient sender, final AeronCluster other) {
        assertFree(sender);
        final long ownKey = sender.session().leadershipTermId();
        // A new session shows the real term.
        sender.dropSession();
        assertFree(sender);
        for (final long term : new long[] {ownKey, sender.session().leadershipTermId()}) {
            final UnsafeBuffer acquire = new UnsafeBuffer(new byte[256]);
            new SessionMessageHeaderEncoder()
                    .wrapAndApplyHeader(acquire, 0, new MessageHeaderEncoder())
                    .leadershipTermId(term)
                    .clusterSessionId(other.clusterSessionId());
            final int start = AeronCluster.SESSION_HEADER_LENGTH;
            final int end = start + new WireCommands(acquire, start).acquire(++requestId, 1, 600_000, 0, "orders");
            final SessionCloseRequest close = new SessionCloseRequest(term);
            final Publication ingress = sender.session().ingressPublication();
            Await.until(() -> ingress.offer(acquire, 0, end) > 0);
            Await.until(() -> ingress.offer(close.encode(other.clusterSessionId())) > 0);
        }
        assertFree(sender);
    }

    private void assertFree(final TestClient client) {
        final long id = ++requestId;
        final TestClient.Response lease = client.insist(client.commands.describe(id, id, "orders"), id);
        assertEquals("Described", lease.kind());
        assertEquals(0, lease.holder());
    }

    private record Login(LoginHello hello) implements CredentialsSupplier {
        Login(final Principal principal) {
            this(new LoginHello(principal, new byte[LoginHello.NONCE_LENGTH]));
        }

        @Override
        public byte[] encodedCredentials() {
            return hello.encode();
        }

        @Override
        public byte[] onChallenge(final byte[] encodedChallenge) {
            final LoginChallenge challenge = LoginChallenge.decode(encodedChallenge);
            final byte[] key = Scram.clientKey(SECRET, challenge.salt(), challenge.iterations());
            return Scram.proof(key, challenge.transcript(LoginPlace.SEQUENCER, hello));
        }
    }
}
