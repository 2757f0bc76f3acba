package io.fencegate.transport.driver.server;

import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import org.agrona.concurrent.UnsafeBuffer;

/** What strangers say to a sequencer: whatever is let through, Aeron Cluster can read to its end. */
public final class IngressFuzz {
    private IngressFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final IngressValidator messages = new IngressValidator(streamId -> true);
        final UnsafeBuffer message = new UnsafeBuffer(bytes);
        messages.isValid(message, 0, bytes.length, FrameDescriptor.BEGIN_FRAG_FLAG);
        messages.isValid(message, 0, bytes.length, FrameDescriptor.END_FRAG_FLAG);
        if (messages.isValid(message, 0, bytes.length, FrameDescriptor.UNFRAGMENTED)) {
            read(message);
        }
    }

    private static void read(final UnsafeBuffer message) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        if (message.capacity() < MessageHeaderDecoder.ENCODED_LENGTH
                || header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return;
        }
        final int body = MessageHeaderDecoder.ENCODED_LENGTH;
        switch (header.templateId()) {
            case SessionConnectRequestDecoder.TEMPLATE_ID -> {
                final SessionConnectRequestDecoder connect =
                        new SessionConnectRequestDecoder().wrap(message, body, header.blockLength(), header.version());
                connect.responseChannel();
                final byte[] credentials = new byte[connect.encodedCredentialsLength()];
                connect.getEncodedCredentials(credentials, 0, credentials.length);
                connect.clientInfo();
            }
            case ChallengeResponseDecoder.TEMPLATE_ID -> {
                final ChallengeResponseDecoder response =
                        new ChallengeResponseDecoder().wrap(message, body, header.blockLength(), header.version());
                final byte[] credentials = new byte[response.encodedCredentialsLength()];
                response.getEncodedCredentials(credentials, 0, credentials.length);
            }
            case AdminRequestDecoder.TEMPLATE_ID -> {
                final AdminRequestDecoder admin =
                        new AdminRequestDecoder().wrap(message, body, header.blockLength(), header.version());
                final byte[] payload = new byte[admin.payloadLength()];
                admin.getPayload(payload, 0, payload.length);
            }
            default -> {
                // Without parts of any length.
            }
        }
    }
}
