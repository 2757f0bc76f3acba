package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.core.lease.LeaseTable;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LeaseVisitor;
import io.fencegate.sequencer.egress.PagePublisher;
import org.agrona.DirectBuffer;

/** Sends a page of leases, preceded by the identities of its holders. Runs on the service thread. */
final class ListProcessor implements LeaseVisitor {
    private final PagePublisher pages = new PagePublisher();
    private final LeaseTable table;
    private final IdentityRouter identities;
    private ClientSession session;
    private boolean isFirst;
    private long previousHolder;
    private boolean areIdentitiesSent;

    ListProcessor(final LeaseTable table, final IdentityRouter identities) {
        this.table = table;
        this.identities = identities;
    }

    /** Returns false if the session did not accept the page or one of its identities. */
    boolean send(
            final ClientSession target,
            final long clientId,
            final long requestId,
            final LeasePage page,
            final long logTimeMs) {
        session = target;
        isFirst = true;
        areIdentitiesSent = true;
        pages.begin(clientId, requestId);
        final DirectBuffer last = table.list(page, logTimeMs, this);
        return areIdentitiesSent && pages.end(target, last);
    }

    @Override
    public boolean onLease(
            final long holder,
            final long token,
            final long remainingMs,
            final int waiters,
            final DirectBuffer name,
            final int offset,
            final int length) {
        if (!pages.onLease(holder, token, remainingMs, waiters, name, offset, length)) {
            return false;
        }
        if (areIdentitiesSent && (isFirst || holder != previousHolder)) {
            areIdentitiesSent = identities.sendIdentity(session, holder, token);
        }
        isFirst = false;
        previousHolder = holder;
        return true;
    }
}
