package io.fencegate.storage.session;

/** The lifecycle state of a session. */
public enum SessionState {
    /** The client has not sent a successful {@code Hello}. */
    HELLO_AWAITED,
    /** The session is established. */
    ACTIVE,
    /** No more requests are read, but the pending responses are still sent. */
    LEAVING,
    /** The session has ended. */
    ENDED
}
