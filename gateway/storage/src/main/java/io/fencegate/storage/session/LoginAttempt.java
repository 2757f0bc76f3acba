package io.fencegate.storage.session;

import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.Credentials;
import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.LoginCheck;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;

/**
 * The single login attempt of a connection. No other request is served before it succeeds.
 * <pre>
 *   AWAITED --name--> CHALLENGED --proof--> AUTHENTICATED
 *    |   ^ |              |
 *    `---' `--------------`--> REFUSED
 *   another request, once: LOGIN_REQUIRED
 * </pre>
 *
 * <p>One thread. Nonces are passed in.
 */
public final class LoginAttempt {
    /** The steps of a login. */
    public enum State {
        /** The client has not sent its name. */
        AWAITED,
        /** The client has to prove that it knows its secret, or to acknowledge the server's signature. */
        CHALLENGED,
        /** The login has succeeded. */
        AUTHENTICATED,
        /** The login has failed, and cannot be retried on this connection. */
        REFUSED
    }

    private final Credentials credentials;
    private State state = State.AWAITED;
    private boolean hasRefusedOther;
    private byte[] signature;
    private LoginCheck check;
    private long secretId;

    /** Creates an attempt. The credentials are read when the client sends its name. */
    public LoginAttempt(final Credentials credentials) {
        this.credentials = credentials;
    }

    /**
     * Handles the client's name and nonce.
     *
     * @param bytes the message, not validated yet
     * @param nonce {@link LoginHello#NONCE_LENGTH} random bytes
     * @return the refusal, or null if {@link #challenge()} is to be sent
     */
    public Verdict onLogin(final byte[] bytes, final byte[] nonce) {
        final LoginHello hello = LoginHello.decode(bytes);
        if (state != State.AWAITED || hello == null || !hello.principal().isNamed()) {
            return refuse(Verdict.WRONG_CREDENTIALS);
        }
        check = LoginCheck.of(LoginPlace.GATEWAY, hello, credentials.book(), nonce);
        state = State.CHALLENGED;
        return null;
    }

    /**
     * Handles the client's proof, or its acknowledgement of the signature.
     *
     * @param bytes the message, not validated yet
     * @return the refusal, or null if the client is authenticated or has yet to acknowledge {@link #signature()}
     */
    public Verdict onProof(final byte[] bytes) {
        if (state != State.CHALLENGED || signature == null && !check.accepts(bytes)) {
            return refuse(Verdict.WRONG_CREDENTIALS);
        }
        secretId = signature == null ? check.secretId(bytes) : secretId;
        signature = signature == null ? check.signature(bytes) : null;
        state = signature == null ? State.AUTHENTICATED : State.CHALLENGED;
        return null;
    }

    /**
     * Refuses any other request with {@code LOGIN_REQUIRED}. The client may still log in if this was its first message.
     */
    public Verdict onOther() {
        if (state == State.AWAITED && !hasRefusedOther) {
            hasRefusedOther = true;
            return Verdict.LOGIN_REQUIRED;
        }
        return refuse(Verdict.LOGIN_REQUIRED);
    }

    private Verdict refuse(final Verdict verdict) {
        state = State.REFUSED;
        return verdict;
    }

    public State state() {
        return state;
    }

    /** Returns the principal that the client has claimed to be if it exists, and otherwise the anonymous one. */
    public Principal claimed() {
        return check != null && credentials.book().knows(check.hello().principal())
                ? check.hello().principal()
                : Principal.ANONYMOUS;
    }

    /** Returns the challenge, or null before the client has sent its name. */
    public LoginChallenge challenge() {
        return check == null ? null : check.challenge();
    }

    /** Returns a new permit; or null until the login has succeeded and the gateway knows the access rules. */
    public Permit permit() {
        return state == State.AUTHENTICATED && credentials.rules() != null
                ? new Permit(credentials, check.hello().principal(), secretId)
                : null;
    }

    /** Returns the server signature that the client has yet to acknowledge, or null. */
    public byte[] signature() {
        return signature == null ? null : signature.clone();
    }
}
