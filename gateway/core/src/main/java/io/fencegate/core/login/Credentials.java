package io.fencegate.core.login;

/**
 * The source of a server's current credentials. They may change while it runs; whether a login is required does not.
 */
public interface Credentials {
    /** Returns the current credentials. Any thread calls this at each login, so it must not block. */
    CredentialBook book();

    /** Reloads the credentials if they have changed. Called about once a second, by threads that may block. */
    default void look() {
        // Fixed credentials have nothing to reload.
    }
}
