package io.fencegate.benchmarks.peers.server;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/**
 * The baseline of a cluster, which sends each message back. It waits for a client that reads slowly, and drops the
 * responses of one that has gone. Service thread.
 */
public class EchoService implements ClusteredService {
    private Cluster cluster;

    @Override
    public void onStart(final Cluster host, final Image snapshotImage) {
        cluster = host;
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        // Nothing is known of sessions.
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        // Nothing is known of sessions.
    }

    @Override
    public void onSessionMessage(
            final ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        cluster.idleStrategy().reset();
        long result = session.offer(buffer, offset, length);
        while (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
            cluster.idleStrategy().idle();
            result = session.offer(buffer, offset, length);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        // There are no timers.
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        // There is nothing to remember.
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        // All nodes do the same.
    }

    @Override
    public void onTerminate(final Cluster host) {
        // There is nothing to end.
    }
}
