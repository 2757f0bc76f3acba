package io.fencegate.storage.trunk;

import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.storage.session.LoginAttempt;

/** Logs in the streams of a trunk, each for itself. A trunk has no rights of its own. */
public interface StreamLogins {
    /** The login of one stream. */
    interface Attempt {
        /** Handles at most one message. Returns only a state whose response has been sent. */
        LoginAttempt.State poll();

        /** Returns whether a response waits for the next poll. */
        boolean isSending();

        NamePrefix prefix();

        Principal principal();
    }

    /** Starts a stream's login, or returns null if the gateway requires none. */
    Attempt start(TrunkStream stream);

    /** Returns the current credentials, which are the same object until they change. */
    CredentialBook book();
}
