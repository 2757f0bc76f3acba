package io.fencegate.cluster.aeron;

import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionCloseRequestEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the ingress message with which a client closes its session, on behalf of another client.
 *
 * <p>It relies on {@code ConsensusModuleAgent.onSessionClose} not checking the sender. No upstream issue is known.
 */
public final class SessionCloseRequest {
    private final UnsafeBuffer message =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SessionCloseRequestEncoder.BLOCK_LENGTH]);
    private final SessionCloseRequestEncoder encoder = new SessionCloseRequestEncoder();

    /** Prepares requests to the leader of a term. */
    public SessionCloseRequest(final long term) {
        encoder.wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).leadershipTermId(term);
    }

    /** Returns the request for a session, in a buffer that the next call overwrites. */
    public DirectBuffer encode(final long clusterSessionId) {
        encoder.clusterSessionId(clusterSessionId);
        return message;
    }
}
