package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A buffer for encoding one message and offering it to a session. An offer is tried a few times and never blocks,
 * because a client that does not read must not stall the cluster.
 *
 * <p>Not thread-safe.
 */
final class EgressBuffer {
    private static final int OFFER_ATTEMPTS = 3;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[WireLimits.SEQUENCER_RESPONSE_LENGTH_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    UnsafeBuffer buffer() {
        return buffer;
    }

    MessageHeaderEncoder header() {
        return header;
    }

    /** Offers the encoded message. Returns false if the session is null or did not accept it. */
    boolean send(final ClientSession session, final int encodedLength) {
        if (session == null) {
            return false;
        }
        final int length = WireLimits.HEADER_LENGTH + encodedLength;
        for (int i = 0; i < OFFER_ATTEMPTS; i++) {
            if (session.offer(buffer, 0, length) > 0) {
                return true;
            }
        }
        return false;
    }
}
