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
    private final IdentifyEncoder encoder = new IdentifyEncoder();
    private int length;
    private long clientId;
    private String label;
    private long sentEpoch;

    /** Encodes the message. The label must be valid, and may be empty. */
    public IdentifyPublisher(final long clientId, final String label) {
        encode(clientId, label);
    }

    private void encode(final long newId, final String newLabel) {
        clientId = newId;
        label = newLabel;
        sentEpoch = 0;
        length = WireLimits.HEADER_LENGTH
                + encoder.wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                        .requestId(0)
                        .clientId(clientId)
                        .label(label)
                        .encodedLength();
        SchemaHistory.WIRE.stamp(message);
    }

    /** Makes the message due again if it differed. A session labels only the client that it named last. */
    void switchTo(final long otherId, final String otherLabel) {
        if (!otherLabel.equals(label)) {
            encode(otherId, otherLabel);
        } else if (otherId != clientId) {
            clientId = otherId;
            encoder.clientId(otherId);
            sentEpoch = 0;
        }
    }

    /** Sends the message unless it was sent in this epoch, and returns whether commands may follow. */
    public boolean ensureSent(final long epoch, final CommandSink sink) {
        if (sentEpoch != epoch && sink.offer(message, 0, length) > 0) {
            sentEpoch = epoch;
        }
        return sentEpoch == epoch;
    }
}
