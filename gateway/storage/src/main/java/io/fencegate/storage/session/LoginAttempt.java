package io.fencegate.storage.session;

import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.LoginCheck;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;

/**
 * The one login that a client may try on its connection. Before it nothing else is heard of the client.
 *
 * <pre>
 *   AWAITED --name--> CHALLENGED --proof--> LET_IN
 *    |   ^ |               |
 *    `---' `---------------`--> REFUSED
 *   another request, once: LOGIN_REQUIRED
 * </pre>
 *
 * <p>Nonces come in as arguments. One thread.
 */
public final class LoginAttempt {
    /** How far a login has come. */
    public enum State {
        /** The client has not said who it is. */
        AWAITED,
        /** It is to show that it knows its secret. */
        CHALLENGED,
        /** It has. */
        LET_IN,
        /** It may not try again on this connection. */
        REFUSED
    }

    private final Credentials credentials;
    private State state = State.AWAITED;
    private boolean isTold;
    private byte[] signature;
    private LoginCheck check;
    private NamePrefix prefix;
    private Principal claimed;

    /**
     * A client that has said nothing.
     *
     * @param credentials as they stand when it says its name
     */
    public LoginAttempt(final Credentials credentials) {
        this.credentials = credentials;
    }

    /**
     * The client says who it is.
     *
     * @param bytes any
     * @param nonce drawn by lot, {@link LoginHello#NONCE_LENGTH} bytes
     * @return null: {@link #challenge()} is the answer; else why it is refused
     */
    public Verdict onLogin(final byte[] bytes, final byte[] nonce) {
        final LoginHello hello = LoginHello.decode(bytes);
        if (state != State.AWAITED || hello == null || !hello.principal().isNamed()) {
            return refuse(Verdict.WRONG_CREDENTIALS);
        }
        final CredentialBook book = credentials.book();
        claimed = hello.principal();
        prefix = book.prefix(hello.principal());
        check = LoginCheck.of(LoginPlace.GATEWAY, hello, book, nonce);
        state = State.CHALLENGED;
        return null;
    }

    /**
     * The client shows that it knows its secret, or does not.
     *
     * @param bytes any
     * @return null: it is let in, or stays CHALLENGED until it acknowledges {@link #signature()}; else why it is refused
     */
    public Verdict onProof(final byte[] bytes) {
        if (state != State.CHALLENGED || signature == null && !check.accepts(bytes)) {
            return refuse(Verdict.WRONG_CREDENTIALS);
        }
        signature = signature == null ? check.signature() : null;
        state = signature == null ? State.LET_IN : State.CHALLENGED;
        return null;
    }

    /** The client asks for something else. @return LOGIN_REQUIRED; the first time it may log in then */
    public Verdict onOther() {
        if (state == State.AWAITED && !isTold) {
            isTold = true;
            return Verdict.LOGIN_REQUIRED;
        }
        return refuse(Verdict.LOGIN_REQUIRED);
    }

    private Verdict refuse(final Verdict verdict) {
        state = State.REFUSED;
        return verdict;
    }

    /** How far it has come. @return the state */
    public State state() {
        return state;
    }

    /** What the client must know to prove who it is. @return null before it has said its name */
    public LoginChallenge challenge() {
        return check == null ? null : check.challenge();
    }

    /** With what the names begin that the client may use. @return null before it has said its name */
    public NamePrefix prefix() {
        return prefix;
    }

    /** Who logged in. @return {@link Principal#ANONYMOUS} until the client is let in */
    public Principal principal() {
        return state == State.LET_IN ? claimed : Principal.ANONYMOUS;
    }

    /** The server signature that the client has yet to acknowledge. @return null if there is none */
    public byte[] signature() {
        return signature == null ? null : signature.clone();
    }
}
