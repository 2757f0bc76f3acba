package io.fencegate.transport.driver.server;

import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import java.util.function.IntPredicate;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Validates the Aeron Cluster messages that a client can send before it is authenticated. Aeron trusts their length
 * fields and allocates that much memory, so a message that is fragmented, or shorter than it claims, would stop the
 * node.
 *
 * <p>It guards the decoders in Aeron's {@code IngressAdapter}. No upstream issue is known.
 *
 * <p>Not thread-safe; does not allocate.
 */
final class IngressValidator {
    /** The ingress stream, which carries both the service's commands and Aeron Cluster's own messages. */
    static final int STREAM_ID = AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT;

    private static final int INVALID = -1;

    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionConnectRequestDecoder connect = new SessionConnectRequestDecoder();
    private final ChallengeResponseDecoder response = new ChallengeResponseDecoder();
    private final AdminRequestDecoder admin = new AdminRequestDecoder();

    private final IntPredicate egressStreams;

    /** {@code egressStreams} says on which streams the sender of the current message may ask for its responses. */
    IngressValidator(final IntPredicate egressStreams) {
        this.egressStreams = egressStreams;
    }

    /**
     * Checks that a message contains all that its length fields claim.
     *
     * @param length the length of the message's part in this frame
     * @param flags the frame's flags
     * @return true if it does, or if it is not a kind of message that is checked
     */
    boolean isValid(final UnsafeBuffer buffer, final int offset, final int length, final byte flags) {
        if ((flags & FrameDescriptor.BEGIN_FRAG_FLAG) == 0) {
            return true;
        }
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            // A later fragment could complete the header of a checked message.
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
        } catch (final IndexOutOfBoundsException outOfBounds) {
            return false;
        }
    }

    /** A client on the network must not make the node publish on its own IPC streams. */
    private boolean isIpc(final int channelOffset) {
        for (int i = 0; i < CommonContext.IPC_CHANNEL.length(); i++) {
            if (channelOffset + i >= message.capacity()
                    || message.getByte(channelOffset + i) != CommonContext.IPC_CHANNEL.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the end of the last variable-length field, 0 for an unchecked message, or -1 for a negative length. */
    private int end(final int templateId) {
        switch (templateId) {
            case SessionConnectRequestDecoder.TEMPLATE_ID:
                connect.wrapAndApplyHeader(message, 0, header);
                return isIpc(connect.limit() + SessionConnectRequestDecoder.responseChannelHeaderLength())
                                || !egressStreams.test(connect.responseStreamId())
                                || connect.skipResponseChannel() < 0
                                || connect.skipEncodedCredentials() < 0
                                || connect.skipClientInfo() < 0
                        ? INVALID
                        : connect.limit();
            case ChallengeResponseDecoder.TEMPLATE_ID:
                response.wrapAndApplyHeader(message, 0, header);
                return response.skipEncodedCredentials() < 0 ? INVALID : response.limit();
            case AdminRequestDecoder.TEMPLATE_ID:
                admin.wrapAndApplyHeader(message, 0, header);
                return admin.skipPayload() < 0 ? INVALID : admin.limit();
            default:
                return 0;
        }
    }
}
