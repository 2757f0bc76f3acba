package io.fencegate.core.lease;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.CommandKind;
import io.fencegate.core.lease.command.LeaseCommand;
import io.fencegate.core.lease.order.NameOrder;

/**
 * Cancels waits. An acquire that was sent before its cancellation but arrives after it is cancelled too, so an acquire
 * that was reported as cancelled is never granted.
 *
 * <p>Not thread-safe.
 */
final class Cancellation {
    private final AnswerCache cache;
    private final Succession leases;
    private final LeaseCommand placeholder = new LeaseCommand();

    Cancellation(final AnswerCache cache, final Succession leases) {
        this.cache = cache;
        this.leases = leases;
    }

    /** Cancels the wait that the command names. Returns false if there is no such acquire, or it ended otherwise. */
    boolean run(final Request cancel, final Lease lease, final long logTimeMs) {
        final Client client = cancel.client();
        final Request acquire = client.find(cancel.waitRequestId());
        if (acquire == null) {
            return Client.precedes(cancel.waitRequestId(), cancel.id())
                    && !client.hasEvicted(cancel.waitRequestId())
                    && cancelBeforeArrival(cancel, lease, logTimeMs);
        }
        if (acquire.kind() != CommandKind.ACQUIRE || NameOrder.compare(acquire.name(), cancel.name()) != 0) {
            return false;
        }
        return acquire.isQueued()
                ? leases.cancel(acquire, logTimeMs)
                : acquire.verdict() == LeaseVerdict.WAIT_CANCELLED;
    }

    private boolean cancelBeforeArrival(final Request cancel, final Lease lease, final long logTimeMs) {
        placeholder.from(cancel.client().id(), cancel.waitRequestId());
        final Request acquire = cache.addRequest(cancel.client(), CommandKind.ACQUIRE, placeholder, cancel.name());
        leases.respond(acquire, LeaseVerdict.WAIT_CANCELLED, lease, logTimeMs);
        return true;
    }
}
