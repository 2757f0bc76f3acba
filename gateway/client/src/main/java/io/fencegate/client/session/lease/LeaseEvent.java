package io.fencegate.client.session.lease;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.LeaseEventKind;
import java.util.HexFormat;
import java.util.Objects;

/**
 * Public API: a change to a lease, reported by a watch.
 *
 * <p>Immutable and thread-safe.
 *
 * @param revision the event's number among all lease events; a watch on a prefix skips numbers
 * @param kind the type of event
 * @param resource the resource name
 * @param holder the client ID of the current or former holder
 * @param token the fencing token
 * @param remainingMs the time left, in milliseconds of log time; 0 if the lease ended
 * @param identity the holder's label and principal, if known; {@code equals} ignores it
 */
public record LeaseEvent(
        long revision,
        LeaseEventKind kind,
        String resource,
        long holder,
        long token,
        long remainingMs,
        HolderIdentity identity) {
    /**
     * Creates a value whose holder has no known identity.
     *
     * @param revision the event's number among all lease events; a watch on a prefix skips numbers
     * @param kind the type of event
     * @param resource the resource name
     * @param holder the client ID of the current or former holder
     * @param token the fencing token
     * @param remainingMs the time left, in milliseconds of log time; 0 if the lease ended
     */
    public LeaseEvent(
            final long revision,
            final LeaseEventKind kind,
            final String resource,
            final long holder,
            final long token,
            final long remainingMs) {
        this(revision, kind, resource, holder, token, remainingMs, HolderIdentity.UNKNOWN);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof LeaseEvent that
                && revision == that.revision
                && kind == that.kind
                && Objects.equals(resource, that.resource)
                && holder == that.holder
                && token == that.token
                && remainingMs == that.remainingMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(revision, kind, resource, holder, token, remainingMs);
    }

    @Override
    public String toString() {
        return "LeaseEvent[revision=" + revision + ", kind=" + kind + ", resource=" + resource + ", holder="
                + HexFormat.of().toHexDigits(holder) + ", token=" + token + ", remainingMs=" + remainingMs
                + ", identity=" + identity + "]";
    }
}
