package io.fencegate.core.lease;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.order.NameOrder;

/**
 * Cancels waits. An acquire that was sent before its cancellation but arrives after it is cancelled too, so an acquire
 * that was reported as cancelled is never granted.
 *
 * <p>Not thread-safe.
 */
final class Cancellation {
    private final ResponseCache cache;
    private final ActiveLeases leases;
    private final DecodedCommand placeholder = new DecodedCommand();

    Cancellation(final ResponseCache cache, final ActiveLeases leases) {
        this.cache = cache;
        this.leases = leases;
    }

    /** Cancels the wait that the command names. Returns false if there is no such acquire, or it ended otherwise. */
    boolean run(final RequestEntry cancel, final LeaseEntry lease, final long logTimeMs) {
        final ClientEntry client = cancel.client();
        final RequestEntry acquire = client.find(cancel.waitRequestId());
        if (acquire == null) {
            return ClientEntry.precedes(cancel.waitRequestId(), cancel.id())
                    && !client.hasEvicted(cancel.waitRequestId())
                    && cancelBeforeArrival(cancel, lease, logTimeMs);
        }
        if (acquire.kind() != CachedCommandKind.ACQUIRE || NameOrder.compare(acquire.name(), cancel.name()) != 0) {
            return false;
        }
        return acquire.isQueued()
                ? leases.cancel(acquire, logTimeMs)
                : acquire.verdict() == LeaseVerdict.WAIT_CANCELLED;
    }

    private boolean cancelBeforeArrival(final RequestEntry cancel, final LeaseEntry lease, final long logTimeMs) {
        placeholder.from(cancel.client().id(), cancel.waitRequestId());
        final RequestEntry acquire =
                cache.addRequest(cancel.client(), CachedCommandKind.ACQUIRE, placeholder, cancel.name());
        leases.respond(acquire, LeaseVerdict.WAIT_CANCELLED, lease, logTimeMs);
        return true;
    }
}
