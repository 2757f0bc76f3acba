package io.fencegate.cluster.login;

import io.fencegate.cluster.aeron.ConsensusSessions;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Makes a leader close the sessions of principals that its credentials no longer have, and the anonymous ones that
 * date from before logins were required. The other members learn of that from the log, so their own credentials never
 * affect the replicated state.
 *
 * <p>The consensus thread.
 */
public final class RemovedPrincipals implements LongConsumer {
    private static final long INTERVAL_MS = 500;

    private final ConsensusSessions sessions;
    private final Map<Long, Principal> principals;
    private final Credentials credentials;
    private long checkedMs;

    /** {@code principals} has each open session. It comes from the service, because Aeron's module forgets them. */
    public RemovedPrincipals(
            final ConsensusSessions sessions, final Map<Long, Principal> principals, final Credentials credentials) {
        this.sessions = sessions;
        this.principals = principals;
        this.credentials = credentials;
    }

    /** Called at the end of each duty cycle. */
    @Override
    public void accept(final long nowMs) {
        if (nowMs - checkedMs >= INTERVAL_MS && sessions.isLeading()) {
            checkedMs = nowMs;
            principals.forEach(this::closeIfRemoved);
        }
    }

    private void closeIfRemoved(final Long sessionId, final Principal principal) {
        final CredentialBook book = credentials.book();
        if (book.lacks(principal) || !principal.isNamed() && !book.isEmpty()) {
            sessions.close(sessionId);
        }
    }
}
