package io.fencegate.cluster.login;

import io.fencegate.cluster.aeron.ConsensusSessions;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Makes a leader close the sessions whose principal or secret its credentials no longer have, and the anonymous ones
 * that date from before logins were required. The other members learn of that from the log, so their own credentials
 * never affect the replicated state.
 *
 * <p>The consensus thread.
 */
public final class WithdrawnLogins implements LongConsumer {
    private static final long INTERVAL_MS = 500;

    /** For each session whose secret is not logged, all that its principal had when this member first saw it. */
    private final Map<Long, long[]> possibleSecrets = new HashMap<>();

    private final ConsensusSessions sessions;
    private final Map<Long, SessionPrincipal> logins;
    private final Credentials credentials;
    private long checkedMs;

    /** {@code logins} has each open session. It comes from the service, because Aeron's module forgets them. */
    public WithdrawnLogins(
            final ConsensusSessions sessions, final Map<Long, SessionPrincipal> logins, final Credentials credentials) {
        this.sessions = sessions;
        this.logins = logins;
        this.credentials = credentials;
    }

    /** Called at the end of each duty cycle. */
    @Override
    public void accept(final long nowMs) {
        if (nowMs - checkedMs >= INTERVAL_MS) {
            checkedMs = nowMs;
            possibleSecrets.keySet().retainAll(logins.keySet());
            logins.forEach(this::closeIfWithdrawn);
        }
    }

    private void closeIfWithdrawn(final Long sessionId, final SessionPrincipal login) {
        if (!isValid(sessionId, login, credentials.book()) && sessions.isLeading()) {
            sessions.close(sessionId);
        }
    }

    private boolean isValid(final Long sessionId, final SessionPrincipal login, final CredentialBook book) {
        final Principal principal = login.principal();
        if (!book.knows(principal)) {
            return !principal.isNamed() && book.isEmpty();
        }
        if (login.secretId() != SessionPrincipal.SECRET_UNKNOWN) {
            return book.accepts(principal, login.secretId());
        }
        final long[] secrets = possibleSecrets.computeIfAbsent(
                sessionId, id -> book.verifier(principal).secretIds());
        return Arrays.stream(secrets).allMatch(secretId -> book.accepts(principal, secretId));
    }
}
