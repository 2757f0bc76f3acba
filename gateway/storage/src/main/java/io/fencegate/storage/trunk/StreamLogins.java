package io.fencegate.storage.trunk;

import io.fencegate.core.login.Credentials;
import io.fencegate.storage.session.LoginAttempt;
import io.fencegate.storage.session.Permit;

/** Logs in the streams of a trunk, each for itself. A trunk has no rights of its own. */
public interface StreamLogins {
    /** The login of one stream. */
    interface Attempt {
        /** Handles at most one message. Returns only a state whose response has been sent. */
        LoginAttempt.State poll();

        /** Returns whether a response waits for the next poll. */
        boolean isSending();

        /** See {@link LoginAttempt#permit}. */
        Permit permit();
    }

    /** Starts a stream's login, or returns null if the gateway requires none. */
    Attempt start(TrunkStream stream);

    /** Returns the gateway's credentials and access rules. */
    Credentials credentials();
}
