package io.fencegate.proxy.engine.lease;

import io.fencegate.proxy.engine.call.Session;
import io.fencegate.proxy.engine.ids.ClientIds;
import io.fencegate.proxy.engine.ids.ClientQuota;
import io.fencegate.proxy.engine.ids.OutsideReleases;
import io.fencegate.proxy.engine.ids.RecentIds;
import io.fencegate.proxy.engine.write.LeaseWriters;

/** What the proxy keeps about one principal's leases: their client IDs, open requests and writers. */
public final class Leases {
    final Session session;
    final LeaseWriters writers;
    final ClientQuota quota;
    public final OutsideReleases outsideReleases;
    public final RecentIds recentIds;
    public final OpenRequests requests;
    final ClientIds ids;

    public Leases(final Session session, final LeaseWriters writers) {
        this.session = session;
        this.writers = writers;
        requests = new OpenRequests(session);
        quota = new ClientQuota(session.context::nowNs, () -> LeaseCommands.askLimits(this));
        outsideReleases = new OutsideReleases(quota);
        recentIds = new RecentIds(quota);
        ids = new ClientIds(outsideReleases, (id, ended) -> ProxyRelease.askHowEnded(this, id, ended));
    }
}
