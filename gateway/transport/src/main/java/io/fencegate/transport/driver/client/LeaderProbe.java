package io.fencegate.transport.driver.client;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.AdminRequestEncoder;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.AdminResponseCode;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Asks a cluster's leader whether it still leads and has this session, without waiting for a commit.
 *
 * <p>It relies on {@code ConsensusModuleAgent.onAdminRequest}, which refuses a request without a type only if both
 * hold, and otherwise ignores it. Aeron has no response to a keep-alive.
 *
 * <p>Not thread-safe.
 */
public abstract class LeaderProbe implements EgressListener {
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH
            + AdminRequestEncoder.BLOCK_LENGTH
            + AdminRequestEncoder.payloadHeaderLength();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
    private final AdminRequestEncoder request =
            new AdminRequestEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());

    /** Returns whether the probe was sent. This must be the cluster's egress listener. */
    public final boolean tryProbe(final AeronCluster cluster) {
        request.leadershipTermId(cluster.leadershipTermId())
                .clusterSessionId(cluster.clusterSessionId())
                .requestType(AdminRequestType.NULL_VAL);
        final Publication ingress = cluster.ingressPublication();
        return ingress != null && ingress.offer(buffer) > 0;
    }

    /** Called inside a poll of the cluster, when the leader has responded to a probe. */
    protected abstract void onLeaderAlive();

    @Override
    public final void onAdminResponse(
            final long clusterSessionId,
            final long correlationId,
            final AdminRequestType requestType,
            final AdminResponseCode responseCode,
            final String message,
            final DirectBuffer payload,
            final int payloadOffset,
            final int payloadLength) {
        onLeaderAlive();
    }
}
