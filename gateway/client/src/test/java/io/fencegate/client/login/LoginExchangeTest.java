package io.fencegate.client.login;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.LoginCheck;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginVerifier;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Which servers a client accepts. */
class LoginExchangeTest {
    private static final String SECRET = "a secret of alice";
    private static final Login ALICE = Login.of("alice", SECRET);

    @Test
    void aMissingSignatureIsRefusedUnlessTheLoginAcceptsThat() {
        final LoginExchange lenient = new LoginExchange(ALICE.acceptingUnsignedServers(), LoginPlace.SEQUENCER);
        final LoginExchange strict = new LoginExchange(ALICE, LoginPlace.SEQUENCER);
        challenge(lenient, SECRET);
        final LoginCheck server = challenge(strict, SECRET);
        assertTrue(lenient.acceptsServer());
        assertFalse(strict.acceptsServer());

        strict.onChallenge(server.signature());

        assertTrue(strict.acceptsServer());
    }

    @Test
    void aSignatureFromAnotherSecretOrExchangeIsRefused() {
        final LoginExchange first = new LoginExchange(ALICE, LoginPlace.SEQUENCER);
        first.onChallenge(challenge(first, "another secret").signature());
        assertFalse(first.acceptsServer());

        final LoginExchange second = new LoginExchange(ALICE, LoginPlace.SEQUENCER);
        challenge(second, SECRET);
        second.onChallenge(challenge(first, SECRET).signature());
        assertFalse(second.acceptsServer());
    }

    private static LoginCheck challenge(final LoginExchange client, final String secret) {
        final LoginVerifier verifier = LoginVerifier.of(
                secret.getBytes(StandardCharsets.UTF_8),
                new byte[LoginVerifier.SALT_LENGTH],
                LoginVerifier.ITERATIONS_MIN);
        final LoginChallenge challenge = LoginChallenge.of(verifier, new byte[LoginHello.NONCE_LENGTH]);
        client.onChallenge(challenge.encode());
        return new LoginCheck(
                LoginPlace.SEQUENCER, LoginHello.decode(client.encodedCredentials()), verifier, challenge);
    }
}
