package io.fencegate.transport.driver.client;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.AdminRequestEncoder;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.AdminResponseCode;
import io.aeron.cluster.codecs.AdminResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import java.util.concurrent.TimeUnit;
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

    /** For this long after a probe, a poll that finds no message leaves the cluster's own checks to a later one. */
    private static final long RESPONSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AdminResponseDecoder response = new AdminResponseDecoder();
    private final ControlledFragmentHandler takeResponse = this::takeResponse;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
    private final AdminRequestEncoder request =
            new AdminRequestEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    private long sessionId;
    private long sentNs;

    /** Whether no message has arrived since the last probe. */
    private boolean isAwaited;

    /** Returns whether the probe was sent. This must be the cluster's egress listener. */
    public final boolean tryProbe(final AeronCluster cluster) {
        request.leadershipTermId(cluster.leadershipTermId())
                .clusterSessionId(cluster.clusterSessionId())
                .requestType(AdminRequestType.NULL_VAL);
        final Publication ingress = cluster.ingressPublication();
        if (ingress == null || ingress.offer(buffer) <= 0) {
            return false;
        }
        sessionId = cluster.clusterSessionId();
        sentNs = System.nanoTime();
        isAwaited = true;
        return true;
    }

    /** Polls the cluster's egress. It takes a probe's response itself, because Aeron would allocate that one's text. */
    public final int pollEgress(final AeronCluster cluster) {
        if (!isAwaited) {
            return cluster.pollEgress();
        }
        final int taken = cluster.egressSubscription().controlledPoll(takeResponse, 1);
        return isAwaited && System.nanoTime() - sentNs < RESPONSE_NS ? taken : taken + cluster.pollEgress();
    }

    private Action takeResponse(final DirectBuffer message, final int offset, final int length, final Header frame) {
        isAwaited = false;
        final boolean isResponse = (frame.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED
                && length >= MessageHeaderDecoder.ENCODED_LENGTH + AdminResponseDecoder.BLOCK_LENGTH
                && header.wrap(message, offset).schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && header.templateId() == AdminResponseDecoder.TEMPLATE_ID
                && response.wrapAndApplyHeader(message, offset, header).clusterSessionId() == sessionId;
        if (!isResponse) {
            return Action.ABORT;
        }
        onLeaderAlive();
        return Action.CONTINUE;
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
