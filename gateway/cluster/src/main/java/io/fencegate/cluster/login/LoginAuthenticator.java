package io.fencegate.cluster.login;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.LoginChallenge;
import io.fencegate.core.login.LoginCheck;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;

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
    private static final byte[] NOBODY = new byte[0];

    private final LoginPlace place;
    private final LoginConfig admission;
    private final LoginCounters counters;
    private final SessionLimit room;
    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Attempt> attempts;

    /**
     * Creates an authenticator.
     *
     * @param place the service that a proof is bound to
     * @param admission the credentials and the session limit
     */
    public LoginAuthenticator(final LoginPlace place, final LoginConfig admission, final LoginCounters counters) {
        this.place = place;
        this.admission = admission;
        this.counters = counters;
        room = new SessionLimit(admission.sessionsMax(), counters);
        attempts = new Bounded(2 * admission.sessionsMax() + SessionLimit.CONNECTING_MAX);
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
            session.authenticate(NOBODY);
        } else if (attempt == null) {
            reject(session);
        } else if (attempt.hello == null) {
            onStranger(session, nowMs);
        } else if (!room.hasRoom(nowMs)) {
            if (challenge(session, attempt, LoginChallenge.refused(LoginRefusal.SESSION_LIMIT), nowMs)) {
                counters.onSessionRefused();
            }
        } else if (admission.isAnonymous()) {
            authenticate(session, Principal.ANONYMOUS, nowMs);
        } else if (!attempt.hello.principal().isNamed()) {
            if (challenge(session, attempt, LoginChallenge.refused(LoginRefusal.LOGIN_REQUIRED), nowMs)) {
                counters.onLoginRefused();
            }
        } else {
            final byte[] nonce = new byte[LoginHello.NONCE_LENGTH];
            random.nextBytes(nonce);
            attempt.check =
                    LoginCheck.of(place, attempt.hello, admission.credentials().book(), nonce);
            challenge(session, attempt, attempt.check.challenge(), nowMs);
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        final Attempt attempt = attempts.get(sessionId);
        if (attempt != null) {
            attempt.proof = encodedCredentials;
            attempt.isAnswered = true;
        }
    }

    @Override
    public void onChallengedSession(final SessionProxy session, final long nowMs) {
        final Attempt attempt = attempts.get(session.sessionId());
        if (attempt == null || !attempt.isAnswered && nowMs - attempt.challengedMs > CHALLENGE_TIMEOUT_MS) {
            counters.onLoginRefused();
            reject(session);
        } else if (attempt.isAnswered && attempt.challenge.refusal() != null) {
            reject(session); // Counted when the refusal was sent.
        } else if (attempt.isAnswered && attempt.isSigned) {
            authenticate(session, attempt.hello.principal(), nowMs);
        } else if (attempt.isAnswered && attempt.check.accepts(attempt.proof)) {
            onProven(session, attempt, nowMs);
        } else if (attempt.isAnswered) {
            counters.onLoginRefused();
            reject(session);
        }
    }

    private void onProven(final SessionProxy session, final Attempt attempt, final long nowMs) {
        final byte[] signature = attempt.check.signature();
        if (signature == null) {
            authenticate(session, attempt.hello.principal(), nowMs);
        } else if (session.challenge(signature)) {
            attempt.isSigned = true;
            attempt.isAnswered = false;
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
    private void onStranger(final SessionProxy session, final long nowMs) {
        if (!admission.isAnonymous()) {
            counters.onLoginRefused();
            reject(session);
        } else if (!room.hasRoom(nowMs)) {
            counters.onSessionRefused();
            reject(session);
        } else {
            authenticate(session, Principal.ANONYMOUS, nowMs);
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

    private void authenticate(final SessionProxy session, final Principal principal, final long nowMs) {
        final SessionPrincipal known =
                new SessionPrincipal(principal, principal.isNamed() ? admission.operator() : Principal.ANONYMOUS);
        if (session.authenticate(known.encode())) {
            attempts.remove(session.sessionId());
            room.onLetIn(nowMs);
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
        private boolean isAnswered;
        private boolean isSigned;

        Attempt(final LoginHello hello) {
            this.hello = hello;
        }
    }

    /** A map that evicts its oldest attempt when it is full. */
    private static final class Bounded extends LinkedHashMap<Long, Attempt> {
        private static final long serialVersionUID = 1L;

        private final int attemptsMax;

        Bounded(final int attemptsMax) {
            this.attemptsMax = attemptsMax;
        }

        @Override
        protected boolean removeEldestEntry(final Map.Entry<Long, Attempt> eldest) {
            return size() > attemptsMax;
        }
    }
}
