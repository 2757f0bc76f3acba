package io.fencegate.core.lease.watch;

import io.fencegate.core.access.Principal;
import io.fencegate.core.lease.order.IntrusiveList;
import org.agrona.DirectBuffer;

/**
 * A client's subscription to the events of the leases whose names start with a prefix. It is bound to the cluster
 * session that last requested it, and ends with that session.
 *
 * <p>Only its {@link WatchTable} changes it. Not thread-safe.
 */
public final class Watch extends IntrusiveList.Link<Watch> {
    private final long number;
    private final long clientId;
    private final long requestId;
    private final Principal principal;
    private final DirectBuffer prefix;
    private long sessionId;

    Watch(
            final long number,
            final long clientId,
            final long requestId,
            final Principal principal,
            final long sessionId,
            final DirectBuffer prefix) {
        this.number = number;
        this.clientId = clientId;
        this.requestId = requestId;
        this.principal = principal;
        this.sessionId = sessionId;
        this.prefix = prefix;
    }

    void sessionId(final long sessionId) {
        this.sessionId = sessionId;
    }

    /** Returns the watch's number, which counts from 1 and is never reused. */
    public long number() {
        return number;
    }

    public long clientId() {
        return clientId;
    }

    /** Returns the ID of the request that created the watch, by which the client refers to it. */
    public long requestId() {
        return requestId;
    }

    /** Returns the principal that created the watch. */
    public Principal principal() {
        return principal;
    }

    /** Returns the cluster session that last requested the watch. */
    public long sessionId() {
        return sessionId;
    }

    /** Returns the name prefix, which may be empty. */
    public DirectBuffer prefix() {
        return prefix;
    }
}
