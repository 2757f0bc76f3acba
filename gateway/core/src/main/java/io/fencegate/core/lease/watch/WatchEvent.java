package io.fencegate.core.lease.watch;

import io.fencegate.core.grant.LeaseEventKind;
import org.agrona.DirectBuffer;

/**
 * A change to a lease, as it is passed to watches. The event and its name are valid only during the call that receives
 * it.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class WatchEvent {
    private long revision;
    private LeaseEventKind kind;
    private long holder;
    private long token;
    private long remainingMs;
    private DirectBuffer name;

    WatchEvent withRevision(final long revision) {
        this.revision = revision;
        return this;
    }

    WatchEvent withKind(final LeaseEventKind kind, final DirectBuffer name) {
        this.kind = kind;
        this.name = name;
        return this;
    }

    WatchEvent withLease(final long holder, final long token, final long remainingMs) {
        this.holder = holder;
        this.token = token;
        this.remainingMs = remainingMs;
        return this;
    }

    /** Returns the event's number among all lease events, from 1. */
    public long revision() {
        return revision;
    }

    public LeaseEventKind kind() {
        return kind;
    }

    /** Returns the client ID of the lease's current or former holder. */
    public long holder() {
        return holder;
    }

    public long token() {
        return token;
    }

    /** Returns the time left on the lease, in milliseconds of log time; 0 if it has ended. */
    public long remainingMs() {
        return remainingMs;
    }

    /** Returns the resource's name, which fills the buffer. */
    public DirectBuffer name() {
        return name;
    }
}
