package io.fencegate.client.session.lease;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.LeaseEventKind;
import java.util.HexFormat;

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
 * @param identity the holder's label and principal, if known
 */
public record LeaseEvent(
        long revision,
        LeaseEventKind kind,
        String resource,
        long holder,
        long token,
        long remainingMs,
        HolderIdentity identity) {

    @Override
    public String toString() {
        return "LeaseEvent[revision=" + revision + ", kind=" + kind + ", resource=" + resource + ", holder="
                + HexFormat.of().toHexDigits(holder) + ", token=" + token + ", remainingMs=" + remainingMs
                + ", identity=" + identity + "]";
    }
}
