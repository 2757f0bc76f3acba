package io.fencegate.client.login;

import io.aeron.security.CredentialsSupplier;
import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.core.login.Scram;
import io.fencegate.core.login.ServerSignature;
import java.security.MessageDigest;
import java.security.SecureRandom;

/**
 * Internal: the client side of the login handshake on one connection.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class LoginExchange implements CredentialsSupplier {
    private static final byte[] EMPTY = new byte[0];

    private final Login login;
    private final LoginPlace serverKind;
    private final LoginHello hello;
    private LoginRefusal refusal;
    private byte[] expectedSignature = EMPTY;
    private boolean isSigned;
    private boolean isForged;

    /** Null until a proof has been sent. */
    private byte[] secret;

    /**
     * Creates an exchange.
     *
     * @param login the credentials
     * @param serverKind the kind of server
     */
    public LoginExchange(final Login login, final LoginPlace serverKind) {
        this.login = login;
        this.serverKind = serverKind;
        final byte[] nonce = new byte[LoginHello.NONCE_LENGTH];
        new SecureRandom().nextBytes(nonce);
        ServerSignature.request(nonce);
        this.hello = new LoginHello(login.principal(), nonce);
    }

    @Override
    public byte[] encodedCredentials() {
        return hello.encode();
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        isSigned = ServerSignature.isSignature(encodedChallenge);
        if (isSigned) {
            isForged |= !MessageDigest.isEqual(expectedSignature, encodedChallenge);
            return EMPTY;
        }
        final LoginChallenge challenge = LoginChallenge.decode(encodedChallenge);
        if (challenge == null || challenge.refusal() != null) {
            refusal = challenge == null ? null : challenge.refusal();
            return EMPTY; // Aeron then reports the sequencer's rejection.
        }
        if (!login.principal().isNamed()) {
            refusal = LoginRefusal.LOGIN_REQUIRED;
            return EMPTY;
        }
        final byte[] chosen = login.secrets().next();
        final byte[] clientKey = login.clientKey(chosen, challenge);
        if (clientKey == null) {
            return EMPTY;
        }
        secret = chosen;
        final byte[] transcript = challenge.transcript(serverKind, hello);
        expectedSignature = ServerSignature.of(Scram.storedKey(clientKey), transcript);
        return Scram.proof(clientKey, transcript);
    }

    /** {@return false if the server's signature is wrong, or required and missing} */
    public boolean acceptsServer() {
        return !isForged && (isSigned || !login.isServerSignatureRequired());
    }

    /** {@return whether the server's signature is required and missing, and not wrong} */
    public boolean lacksSignature() {
        return !isForged && !acceptsServer();
    }

    /** Records that the server has accepted the login. */
    public void onAccepted() {
        if (secret != null) {
            login.secrets().onAccepted(secret, serverKind);
        }
    }

    /** Records that the server has refused the credentials. */
    public void onRefused() {
        if (secret != null) {
            login.secrets().onRefused(secret);
        }
    }

    /** Returns why the login was refused, or null if the server gave no reason. */
    LoginRefusal refusal() {
        return refusal;
    }
}
