package io.fencegate.cluster.login;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.fencegate.core.access.AuditLog;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.LoginCheck;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Authenticates sessions with SCRAM, or admits every client if there are no credentials. No client is admitted while
 * the session limit is reached. A client that sent a login hello gets the reason for a refusal; any other is just
 * rejected.
 * <pre>
 *   hello ──> challenge (salt, nonce) ──> proof ──> signature, if requested ──> any response ──> open
 *         ──> refusal ──> any response ──> rejected
 *         ──> open, if no login is required
 * </pre>
 *
 * <p>The principal of an open session is recorded in the log. The slow key derivation runs on the client, so an attempt
 * costs the server only a few hashes of short messages. The number of pending attempts is bounded: the oldest is
 * evicted, and its client must start again.
 *
 * <p>Runs on the leader's consensus thread.
 */
public final class LoginAuthenticator implements Authenticator {
    /** How long a client may take to respond to a challenge. */
    static final long CHALLENGE_TIMEOUT_MS = 5_000;

    private static final byte[] NO_PROOF = new byte[0];
    private static final byte[] NO_PRINCIPAL = new byte[0];

    private final LoginPlace service;
    private final LoginConfig config;
    private final LoginCounters counters;
    private final AuditLog audit;
    private final Function<SessionProxy, String> addresses;
    private final SessionLimit sessionLimit;
    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Attempt> attempts;

    /**
     * Creates an authenticator.
     *
     * @param service the service that a proof is bound to
     * @param config the credentials and the session limit
     * @param audit gets the failed logins
     * @param addresses gives the address of a session's client, for those
     */
    public LoginAuthenticator(
            final LoginPlace service,
            final LoginConfig config,
            final LoginCounters counters,
            final AuditLog audit,
            final Function<SessionProxy, String> addresses) {
        this.audit = audit;
        this.addresses = addresses;
        this.service = service;
        this.config = config;
        this.counters = counters;
        sessionLimit = new SessionLimit(config.sessionsMax(), counters);
        attempts = new BoundedAttempts(2 * config.sessionsMax() + SessionLimit.CONNECTING_MAX);
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        if (!isMember(sessionId)) {
            attempts.put(sessionId, new Attempt(LoginHello.decode(encodedCredentials)));
        }
    }

    @Override
    public void onConnectedSession(final SessionProxy session, final long nowMs) {
        final Attempt attempt = attempts.get(session.sessionId());
        if (isMember(session.sessionId())) {
            session.authenticate(NO_PRINCIPAL);
        } else if (attempt == null) {
            reject(session);
        } else if (attempt.hello == null) {
            onMissingHello(session, nowMs);
        } else if (!sessionLimit.hasCapacity(nowMs)) {
            if (challenge(session, attempt, LoginChallenge.refused(LoginRefusal.SESSION_LIMIT), nowMs)) {
                counters.onSessionRefused();
            }
        } else if (config.isAnonymous()) {
            authenticate(session, NO_PRINCIPAL, nowMs);
        } else if (!attempt.hello.principal().isNamed()) {
            if (challenge(session, attempt, LoginChallenge.refused(LoginRefusal.LOGIN_REQUIRED), nowMs)) {
                // It has tried no login, and is not audited: each proxy checks in this way that the sequencer is up.
                counters.onLoginRefused();
            }
        } else {
            final byte[] nonce = new byte[LoginHello.NONCE_LENGTH];
            random.nextBytes(nonce);
            attempt.check =
                    LoginCheck.of(service, attempt.hello, config.credentials().book(), nonce);
            challenge(session, attempt, attempt.check.challenge(), nowMs);
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        final Attempt attempt = attempts.get(sessionId);
        if (attempt != null) {
            attempt.proof = encodedCredentials;
            attempt.hasResponse = true;
        }
    }

    @Override
    public void onChallengedSession(final SessionProxy session, final long nowMs) {
        final Attempt attempt = attempts.get(session.sessionId());
        if (attempt == null || !attempt.hasResponse && nowMs - attempt.challengedMs > CHALLENGE_TIMEOUT_MS) {
            counters.onLoginRefused();
            reject(session);
        } else if (attempt.hasResponse && attempt.challenge.refusal() != null) {
            reject(session); // Counted when the refusal was sent.
        } else if (attempt.hasResponse && attempt.isSigned) {
            authenticate(session, attempt.identity, nowMs);
        } else if (attempt.hasResponse && attempt.check.accepts(attempt.proof)) {
            onProven(session, attempt, nowMs);
        } else if (attempt.hasResponse) {
            onRefused(session, LoginRefusal.WRONG_CREDENTIALS, attempt.hello.principal(), nowMs);
            reject(session);
        }
    }

    private void onRefused(
            final SessionProxy session, final LoginRefusal refusal, final Principal claimed, final long nowMs) {
        counters.onLoginRefused();
        final boolean isKnown = config.credentials().book().knows(claimed);
        audit.onLoginRefused(
                nowMs,
                refusal.name(),
                isKnown ? claimed : Principal.ANONYMOUS,
                addresses.apply(session),
                service.name().toLowerCase(Locale.ROOT));
    }

    private void onProven(final SessionProxy session, final Attempt attempt, final long nowMs) {
        final long secretId =
                counters.logsSecretIds() ? attempt.check.secretId(attempt.proof) : SessionPrincipal.SECRET_UNKNOWN;
        attempt.identity = new SessionPrincipal(attempt.hello.principal(), config.operator(), secretId).encode();
        final byte[] signature = attempt.check.signature(attempt.proof);
        if (signature == null) {
            authenticate(session, attempt.identity, nowMs);
        } else if (session.challenge(signature)) {
            attempt.isSigned = true;
            attempt.hasResponse = false;
            attempt.challengedMs = nowMs;
        }
    }

    /**
     * A member that copies the log connects through the consensus port, has a negative ID and gets no client session.
     */
    private static boolean isMember(final long sessionId) {
        return sessionId < 0;
    }

    /** Handles a client that sent no login hello, and so is not a Fencegate client. */
    private void onMissingHello(final SessionProxy session, final long nowMs) {
        if (!config.isAnonymous()) {
            onRefused(session, LoginRefusal.LOGIN_REQUIRED, Principal.ANONYMOUS, nowMs);
            reject(session);
        } else if (!sessionLimit.hasCapacity(nowMs)) {
            counters.onSessionRefused();
            reject(session);
        } else {
            authenticate(session, NO_PRINCIPAL, nowMs);
        }
    }

    /** Returns false if the challenge could not be sent. Aeron then calls the authenticator again. */
    private static boolean challenge(
            final SessionProxy session, final Attempt attempt, final LoginChallenge challenge, final long nowMs) {
        if (!session.challenge(challenge.encode())) {
            return false;
        }
        attempt.challenge = challenge;
        attempt.challengedMs = nowMs;
        return true;
    }

    private void authenticate(final SessionProxy session, final byte[] identity, final long nowMs) {
        if (session.authenticate(identity)) {
            attempts.remove(session.sessionId());
            sessionLimit.onAdmitted(nowMs);
        }
    }

    private void reject(final SessionProxy session) {
        attempts.remove(session.sessionId());
        session.reject();
    }

    /** The state of a login in progress. */
    private static final class Attempt {
        private final LoginHello hello;
        private LoginCheck check;
        private LoginChallenge challenge;
        private long challengedMs;
        private byte[] proof = NO_PROOF;
        private byte[] identity;
        private boolean hasResponse;
        private boolean isSigned;

        Attempt(final LoginHello hello) {
            this.hello = hello;
        }
    }

    /** A map that evicts its oldest attempt when it is full. */
    private static final class BoundedAttempts extends LinkedHashMap<Long, Attempt> {
        private static final long serialVersionUID = 1L;

        private final int attemptsMax;

        BoundedAttempts(final int attemptsMax) {
            this.attemptsMax = attemptsMax;
        }

        @Override
        protected boolean removeEldestEntry(final Map.Entry<Long, Attempt> eldest) {
            return size() > attemptsMax;
        }
    }
}
