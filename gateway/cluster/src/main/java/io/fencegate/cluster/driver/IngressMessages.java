package io.fencegate.cluster.driver;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What clients say to a cluster before it knows them. Aeron Cluster takes the lengths in there for what they are, and as much memory
 * as they tell: a message that is shorter than it says, or cut in parts, ends the node.
 *
 * <p>One thread; does not allocate.
 */
final class IngressMessages {
    /** Of the service's own commands, and of Aeron Cluster's. */
    static final int STREAM_ID = AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT;

    private static final int NEVER = -1;

    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionConnectRequestDecoder connect = new SessionConnectRequestDecoder();
    private final ChallengeResponseDecoder response = new ChallengeResponseDecoder();
    private final AdminRequestDecoder admin = new AdminRequestDecoder();

    /**
     * Whether a message is as long as its parts say.
     *
     * @param buffer that holds the frame
     * @param offset of the message
     * @param length of the message in this frame
     * @param flags of the frame
     * @return true also for what is none of these messages
     */
    boolean isSound(final UnsafeBuffer buffer, final int offset, final int length, final byte flags) {
        if ((flags & FrameDescriptor.BEGIN_FRAG_FLAG) == 0) {
            return true;
        }
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            // What comes next might make it one of these.
            return (flags & FrameDescriptor.END_FRAG_FLAG) != 0;
        }
        message.wrap(buffer, offset, length);
        header.wrap(message, 0);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return true;
        }
        try {
            final int end = end(header.templateId());
            return end == 0 || end > 0 && end <= length && (flags & FrameDescriptor.END_FRAG_FLAG) != 0;
        } catch (final IndexOutOfBoundsException beyond) {
            return false;
        }
    }

    /** Where the last part ends, as the lengths before it tell; 0 for a message that has none, below that if one cannot be. */
    private int end(final int templateId) {
        switch (templateId) {
            case SessionConnectRequestDecoder.TEMPLATE_ID:
                connect.wrapAndApplyHeader(message, 0, header);
                return connect.skipResponseChannel() < 0
                                || connect.skipEncodedCredentials() < 0
                                || connect.skipClientInfo() < 0
                        ? NEVER
                        : connect.limit();
            case ChallengeResponseDecoder.TEMPLATE_ID:
                response.wrapAndApplyHeader(message, 0, header);
                return response.skipEncodedCredentials() < 0 ? NEVER : response.limit();
            case AdminRequestDecoder.TEMPLATE_ID:
                admin.wrapAndApplyHeader(message, 0, header);
                return admin.skipPayload() < 0 ? NEVER : admin.limit();
            default:
                return 0;
        }
    }
}
