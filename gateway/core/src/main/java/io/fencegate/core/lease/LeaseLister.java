package io.fencegate.core.lease;

import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LeaseVisitor;
import io.fencegate.core.lease.order.NameOrder;
import io.fencegate.core.lease.order.NameTree;
import org.agrona.DirectBuffer;

/** Lists live leases in name order, one page at a time. */
final class LeaseLister {
    private LeaseLister() {}

    /** Visits one page. Returns the name after which the next page starts, or null if this is the last. */
    static DirectBuffer visit(
            final NameTree<LeaseEntry> leases, final LeasePage page, final long logTimeMs, final LeaseVisitor visitor) {
        final DirectBuffer prefix = page.prefix();
        final boolean startsAtPrefix = NameOrder.compare(prefix, page.after()) > 0;
        DirectBuffer last = page.after();
        int leasesLeft = page.leasesMax();
        int scansLeft = page.scansMax();
        LeaseEntry lease = leases.from(startsAtPrefix ? prefix : last, startsAtPrefix);
        while (lease != null && NameOrder.startsWith(lease.name(), prefix)) {
            if (scansLeft-- <= 0) {
                return last;
            }
            if (!lease.isExpired(logTimeMs) && (leasesLeft-- <= 0 || !visit(lease, logTimeMs, visitor))) {
                return last;
            }
            last = lease.name();
            lease = leases.next(lease);
        }
        return null;
    }

    private static boolean visit(final LeaseEntry lease, final long logTimeMs, final LeaseVisitor visitor) {
        final DirectBuffer name = lease.name();
        final int waiters = lease.queue().size();
        return visitor.onLease(
                lease.holder().id(), lease.token(), lease.remainingMs(logTimeMs), waiters, name, 0, name.capacity());
    }
}
