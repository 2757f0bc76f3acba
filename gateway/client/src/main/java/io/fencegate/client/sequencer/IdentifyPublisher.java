package io.fencegate.client.sequencer;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.IdentifyEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends {@code Identify} ahead of the first command to each session and leader. Its request ID is 0, which no command has,
 * so the refusal of an older sequencer is ignored. Used on the client's thread.
 */
public final class IdentifyPublisher {
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[WireLimits.SEQUENCER_MESSAGE_LENGTH_MAX]);
    private final int length;
    private long sentEpoch;

    /** Encodes the message. The label must be valid, and may be empty. */
    public IdentifyPublisher(final long clientId, final String label) {
        length = WireLimits.HEADER_LENGTH
                + new IdentifyEncoder()
                        .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                        .requestId(0)
                        .clientId(clientId)
                        .label(label)
                        .encodedLength();
        SchemaHistory.WIRE.stamp(message);
    }

    /** Sends the message unless it was sent in this epoch, and returns whether commands may follow. */
    public boolean ensureSent(final long epoch, final CommandOutlet sink) {
        if (sentEpoch != epoch && sink.offer(message, 0, length) > 0) {
            sentEpoch = epoch;
        }
        return sentEpoch == epoch;
    }
}
