package io.fencegate.sequencer.login;

import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;

/**
 * Public API: the login settings and session limit of a sequencer node. They control who may open a session; access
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
public record Admission(int sessionsMax, Credentials credentials, Principal operator) {
    /** The default session limit. */
    public static final int SESSIONS_MAX_DEFAULT = LoginConfig.SESSIONS_MAX_DEFAULT;

    /** The highest configurable session limit. */
    public static final int SESSIONS_MAX_LIMIT = LoginConfig.SESSIONS_MAX_LIMIT;

    /** No login, with the default session limit. */
    public static final Admission ANONYMOUS = anonymous(SESSIONS_MAX_DEFAULT);

    /**
     * Creates the settings.
     *
     * @param sessionsMax the maximum number of concurrent sessions, 1 to {@link #SESSIONS_MAX_LIMIT}
     * @param credentials the principals that may log in; {@link CredentialBook#NONE} admits all clients anonymously
     * @param operator the principal that receives all rights if there are no access rules yet; if anonymous, all
     *     clients have all rights until the first rule is added
     * @throws IllegalArgumentException if the session limit is out of range or a named operator has no credentials
     */
    public Admission {
        // The internal type validates the values.
        new LoginConfig(sessionsMax, credentials, operator);
    }

    /**
     * Creates settings that require no login.
     *
     * @param sessionsMax the maximum number of concurrent sessions, 1 to {@link #SESSIONS_MAX_LIMIT}
     * @return the settings
     * @throws IllegalArgumentException if a value is out of range
     */
    public static Admission anonymous(final int sessionsMax) {
        return new Admission(sessionsMax, CredentialBook.NONE, Principal.ANONYMOUS);
    }

    /** {@return whether clients are admitted without logging in} */
    public boolean isAnonymous() {
        return credentials.book().isEmpty();
    }
}
