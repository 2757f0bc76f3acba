package io.fencegate.replica.service;

import io.aeron.security.Authenticator;
import io.aeron.security.CredentialsSupplier;
import io.aeron.security.SessionProxy;
import java.security.MessageDigest;
import java.security.SecureRandom;

/**
 * Admits only this member's own service to the log, by a secret that never leaves the process. Clients log in at the
 * gateway's endpoints, and never have a cluster session.
 *
 * <p>The consensus module's thread authenticates; the service thread supplies the credentials.
 */
public final class LogAuthenticator implements Authenticator, CredentialsSupplier {
    private static final byte[] EMPTY = new byte[0];
    private static final int SECRET_LENGTH = 16;

    private final byte[] secret = new byte[SECRET_LENGTH];
    private long admittedSessionId = Long.MIN_VALUE;

    public LogAuthenticator() {
        new SecureRandom().nextBytes(secret);
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        if (MessageDigest.isEqual(secret, encodedCredentials)) {
            admittedSessionId = sessionId;
        }
    }

    @Override
    public void onConnectedSession(final SessionProxy session, final long nowMs) {
        // A member that copies the log comes through the consensus port, and has no session ID.
        if (session.sessionId() < 0 || session.sessionId() == admittedSessionId) {
            session.authenticate(EMPTY);
        } else {
            session.reject();
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        // No challenge is sent.
    }

    @Override
    public void onChallengedSession(final SessionProxy session, final long nowMs) {
        session.reject();
    }

    @Override
    public byte[] encodedCredentials() {
        return secret.clone();
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        return EMPTY;
    }
}
