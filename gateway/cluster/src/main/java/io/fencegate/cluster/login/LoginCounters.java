package io.fencegate.cluster.login;

/**
 * The session counts that a {@link LoginAuthenticator} reads and the refusals that it reports, on the consensus thread.
 */
public interface LoginCounters {
    /** {@return the number of open sessions, according to the log} */
    long sessions();

    /** {@return the number of sessions that the log has opened since the node started} */
    long sessionsOpened();

    /** {@return whether every member can read the ID of a session's secret from the log} */
    boolean logsSecretIds();

    /** Counts a client that was refused because of the session limit. */
    void onSessionRefused();

    /** Counts a failed login. */
    void onLoginRefused();
}
