package io.fencegate.storage.flow;

import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;

/**
 * A client's connection as the duty cycle sees it: its requests, its response channel and its session. Event loop only.
 */
public interface SessionConnection {
    /** Returns the session, which is always the same object. */
    Session session();

    /**
     * Passes requests to {@link DutyCycle#requests()}. It stops at a request, and leaves it unread, if
     * {@link Session#isRead()} is false or the filter does not accept it. See also
     * {@link RequestHandler#onAppend}.
     *
     * @param limit the maximum number of fragments
     * @param filter the requests that may be read now
     * @return the number of fragments read
     */
    int poll(int limit, RequestFilter filter);

    /** Asks an idle connection to leave the duty cycle. One that agrees has itself admitted again when it has work. */
    default boolean tryPark() {
        return false;
    }

    /** Returns whether the request stream has closed. */
    boolean isClosed();

    /** Directs the responses that are sent next to this connection. */
    void selectForResponses();

    /** Reports that the session has ended. The event loop does not use this connection again. */
    void onEnd(SessionEnd reason);
}
