package io.fencegate.core.login;

import io.fencegate.core.access.RuleSet;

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

    /**
     * Returns the access rules that a gateway enforces, which are the same object until they change. They are null
     * until the sequencer's are known, and never afterwards. Any thread; it does not block.
     */
    default RuleSet rules() {
        return RuleSet.NONE;
    }

    /** Receives the current rules of a sequencer node, on any of its threads. */
    default void onRules(final RuleSet rules) {
        // No gateway follows this sequencer.
    }
}
