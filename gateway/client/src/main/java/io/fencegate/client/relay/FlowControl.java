package io.fencegate.client.relay;

/**
 * One side's credit accounting for a stream. It bounds what the other side must buffer, and how much of this stream can
 * be ahead of another stream's message in the socket. Not thread-safe.
 */
public final class FlowControl {
    /** A side sends messages only while fewer bytes than this await their credit. */
    public static final int WINDOW_LENGTH = 128 * 1024;

    private static final int CREDIT_LENGTH_MIN = WINDOW_LENGTH / 4;

    private final int streamId;
    private final FrameQueue output;
    private int sent;
    private int consumed;

    /** Creates the accounting of a stream whose frames go to {@code output}. */
    public FlowControl(final int streamId, final FrameQueue output) {
        this.streamId = streamId;
        this.output = output;
    }

    public boolean maySend() {
        return sent < WINDOW_LENGTH;
    }

    /** Adds a message's frame to the output, and returns the offset at which the caller must put its body. */
    public int addMessage(final int length) {
        sent += RelayProtocol.HEADER_LENGTH + length;
        return output.add(RelayProtocol.MESSAGE, streamId, length);
    }

    /** Takes the other side's credit. */
    public void onCredit(final int length) throws FramingException {
        if (length <= 0 || length > sent) {
            throw new FramingException("a credit exceeds what was sent: credit=" + length + " sent=" + sent);
        }
        sent -= length;
    }

    /** Notes that a received message is no longer buffered, and gives credit once enough are not. */
    public void onConsumed(final int messageLength) {
        consumed += RelayProtocol.HEADER_LENGTH + messageLength;
        if (consumed >= CREDIT_LENGTH_MIN) {
            output.addInt(RelayProtocol.CREDIT, streamId, consumed);
            consumed = 0;
        }
    }
}
