package io.fencegate.storage.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.access.DataRights;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.core.login.Scram;
import io.fencegate.storage.session.LoginAttempt.State;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** A client may try to log in once, and nothing tells it whether its name or its secret was wrong. */
class LoginAttemptTest {
    private static final Principal ALICE = new Principal("alice");
    private static final byte[] SECRET = "a secret of hers".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] OTHER = "a secret of his".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NONCE = new byte[LoginHello.NONCE_LENGTH];
    private static final byte[] NOTHING = new byte[0];
    private static final CredentialBook BOOK = CredentialBook.NONE
            .with(ALICE, LoginVerifier.of(SECRET, new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN))
            .limited(ALICE, new NamePrefix("orders/"));

    private CredentialBook book = BOOK;
    private final LoginAttempt attempt = new LoginAttempt(() -> book);

    @Test
    void aLoginGetsTheRightsThatAreCurrentWhenItEnds() {
        assertEquals(Verdict.LOGIN_REQUIRED, attempt.onOther());
        final LoginHello hello = hello("alice");
        assertNull(attempt.onLogin(hello.encode(), NONCE));
        book = BOOK.limited(ALICE, new NamePrefix("bills/"));

        assertNull(attempt.onProof(proof(hello, SECRET)));

        assertEquals(State.AUTHENTICATED, attempt.state());
        assertTrue(DataRights.within(new NamePrefix("bills/"))
                .includes(attempt.permit().rights()));
        assertTrue(attempt.permit().rights().includes(DataRights.within(new NamePrefix("bills/"))));
    }

    @Test
    void aWrongSecretAndAnUnknownNameAreRefusedAlikeAndForGood() {
        for (final String name : new String[] {"alice", "eve"}) {
            final LoginAttempt other = new LoginAttempt(() -> book);
            final LoginHello hello = hello(name);
            assertNull(other.onLogin(hello.encode(), NONCE));
            assertEquals(LoginVerifier.ITERATIONS_MIN, other.challenge().iterations());
            final byte[] proof = Scram.proof(
                    Scram.clientKey(OTHER, other.challenge().salt(), LoginVerifier.ITERATIONS_MIN),
                    other.challenge().transcript(LoginPlace.GATEWAY, hello));

            assertEquals(Verdict.WRONG_CREDENTIALS, other.onProof(proof));

            assertEquals(State.REFUSED, other.state());
            assertEquals(Verdict.WRONG_CREDENTIALS, other.onLogin(hello.encode(), NONCE));
            assertEquals(Verdict.WRONG_CREDENTIALS, other.onProof(proof));
            assertEquals(State.REFUSED, other.state());
        }
    }

    @Test
    void aProofIsForOneNonce() {
        final LoginHello hello = hello("alice");
        attempt.onLogin(hello.encode(), NONCE);
        final byte[] overheard = proof(hello, SECRET);
        final LoginAttempt replayed = new LoginAttempt(() -> book);
        final byte[] nonce = NONCE.clone();
        nonce[0] = 1;
        replayed.onLogin(hello.encode(), nonce);

        assertEquals(Verdict.WRONG_CREDENTIALS, replayed.onProof(overheard));
    }

    @Test
    void whatIsNoLoginIsRefusedInItsTurn() {
        assertEquals(Verdict.WRONG_CREDENTIALS, new LoginAttempt(() -> book).onProof(NOTHING));
        assertEquals(Verdict.WRONG_CREDENTIALS, new LoginAttempt(() -> book).onLogin(NOTHING, NONCE));
        assertEquals(
                Verdict.WRONG_CREDENTIALS,
                new LoginAttempt(() -> book).onLogin(hello("").encode(), NONCE));

        assertEquals(Verdict.LOGIN_REQUIRED, attempt.onOther());
        assertNotEquals(State.REFUSED, attempt.state());
        assertEquals(Verdict.LOGIN_REQUIRED, attempt.onOther());
        assertEquals(State.REFUSED, attempt.state(), "it was told");
        assertEquals(Verdict.WRONG_CREDENTIALS, attempt.onLogin(hello("alice").encode(), NONCE));
    }

    private static LoginHello hello(final String name) {
        return new LoginHello(new Principal(name), NONCE);
    }

    private byte[] proof(final LoginHello hello, final byte[] secret) {
        final byte[] key = Scram.clientKey(secret, attempt.challenge().salt(), LoginVerifier.ITERATIONS_MIN);
        return Scram.proof(key, attempt.challenge().transcript(LoginPlace.GATEWAY, hello));
    }
}
