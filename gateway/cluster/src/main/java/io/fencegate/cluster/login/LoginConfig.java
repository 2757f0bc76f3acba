package io.fencegate.cluster.login;

import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;

/**
 * The login settings and session limit of a cluster node. They control who may open a session; access
 * rules are replicated in the log. Nodes may differ during a rolling change, but a node that requires no login refuses
 * to start if another member requires one.
 *
 * <p>Thread-safe. Only the credentials can change.
 *
 * @param sessionsMax the maximum number of concurrent sessions, 1 to {@link #SESSIONS_MAX_LIMIT}
 * @param credentials the principals that may log in; {@link CredentialBook#NONE} admits all clients anonymously
 * @param operator the principal that receives all rights if there are no access rules yet; if anonymous, all clients
 *     have all rights until the first rule is added
 */
public record LoginConfig(int sessionsMax, Credentials credentials, Principal operator) {
    /** The default session limit. */
    public static final int SESSIONS_MAX_DEFAULT = 256;

    /** The highest configurable session limit. */
    public static final int SESSIONS_MAX_LIMIT = 10_000;

    /** No login, with the default session limit. */
    public static final LoginConfig ANONYMOUS = anonymous(SESSIONS_MAX_DEFAULT);

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if the session limit is out of range or a named operator has no credentials
     */
    public LoginConfig {
        if (sessionsMax < 1 || sessionsMax > SESSIONS_MAX_LIMIT) {
            throw new IllegalArgumentException("sessionsMax=" + sessionsMax + " must be 1 to " + SESSIONS_MAX_LIMIT);
        }
        if (operator.isNamed() && !credentials.book().knows(operator)) {
            throw new IllegalArgumentException("the operator must have credentials: operator=" + operator.name());
        }
    }

    /**
     * Creates settings that require no login.
     *
     * @param sessionsMax the maximum number of concurrent sessions, 1 to {@link #SESSIONS_MAX_LIMIT}
     * @return the settings
     * @throws IllegalArgumentException if a value is out of range
     */
    public static LoginConfig anonymous(final int sessionsMax) {
        return new LoginConfig(sessionsMax, CredentialBook.NONE, Principal.ANONYMOUS);
    }

    /** {@return whether clients are admitted without logging in} */
    public boolean isAnonymous() {
        return credentials.book().isEmpty();
    }
}
