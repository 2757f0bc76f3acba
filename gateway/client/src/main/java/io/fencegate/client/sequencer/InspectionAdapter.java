package io.fencegate.client.sequencer;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.WaiterInfo;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.codecs.wire.InspectedLeasesDecoder;
import io.fencegate.codecs.wire.WaitersDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Decodes the pages of leases with their ages, and of waiters. Used on the client's thread. */
final class InspectionAdapter {
    private final LeaseSession session;
    private final NameBounds bounds;
    private final IdentityAdapter identities;

    InspectionAdapter(final LeaseSession session, final NameBounds bounds, final IdentityAdapter identities) {
        this.session = session;
        this.bounds = bounds;
        this.identities = identities;
    }

    void onLeases(final DirectBuffer body, final int blockLength, final int version) {
        if (blockLength < InspectedLeasesDecoder.BLOCK_LENGTH
                || !bounds.hasWholePage(
                        body, blockLength, InspectedLeasesDecoder.LeaseDecoder.sbeBlockLength(), 1, 1)) {
            return;
        }
        final InspectedLeasesDecoder leases = new InspectedLeasesDecoder().wrap(body, 0, blockLength, version);
        final LeaseResponse response = session.due(CommandKind.INSPECT, leases.clientId(), leases.requestId());
        if (response == null) {
            return;
        }
        final List<InspectedLease> page = new ArrayList<>();
        for (final InspectedLeasesDecoder.LeaseDecoder lease : leases.lease()) {
            final LeaseState state = new LeaseState(
                    lease.resource(),
                    lease.holder(),
                    lease.token(),
                    lease.ttlMs(),
                    lease.remainingMs(),
                    lease.waiters(),
                    identities.of(lease.holder()));
            page.add(new InspectedLease(state, lease.ageMs()));
        }
        response.onInspected(page, leases.more() == 1 ? leases.last() : null);
    }

    void onWaiters(final DirectBuffer body, final int blockLength, final int version) {
        if (blockLength < WaitersDecoder.BLOCK_LENGTH
                || !bounds.hasWholePage(body, blockLength, WaitersDecoder.WaiterDecoder.sbeBlockLength(), 0, 0)) {
            return;
        }
        final WaitersDecoder waiters = new WaitersDecoder().wrap(body, 0, blockLength, version);
        final LeaseResponse response = session.due(CommandKind.LIST_WAITERS, waiters.clientId(), waiters.requestId());
        if (response == null) {
            return;
        }
        final List<WaiterInfo> page = new ArrayList<>();
        for (final WaitersDecoder.WaiterDecoder waiter : waiters.waiter()) {
            final long clientId = waiter.waiterId();
            page.add(new WaiterInfo(clientId, identities.of(clientId), waiter.waitedMs(), waiter.connected() == 1));
        }
        response.onWaiters(new WaiterPage(page, waiters.cursor()));
    }
}
