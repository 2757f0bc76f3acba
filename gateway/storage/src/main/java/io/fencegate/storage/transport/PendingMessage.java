package io.fencegate.storage.transport;

import io.fencegate.codecs.WireLimits;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds one message for one client until its publication accepts it.
 *
 * <p>Used by the thread of the agent that serves the client; does not allocate.
 */
public final class PendingMessage {
    private final UnsafeBuffer message;
    private final Output publication;
    private int length;

    /** Sends the start of a buffer, with the result of an Aeron offer. */
    @FunctionalInterface
    public interface Output {
        long offer(DirectBuffer message, int length);
    }

    /** Allocates room for a message of {@code lengthMax} bytes, including its header. */
    public PendingMessage(final Output publication, final int lengthMax) {
        this.publication = publication;
        message = new UnsafeBuffer(new byte[lengthMax]);
    }

    /**
     * Returns the buffer in which to encode the next message, at offset 0. Write to it only after a successful
     * {@link #flush}.
     */
    public UnsafeBuffer message() {
        return message;
    }

    /** Marks the encoded message as pending. {@code bodyLength} excludes its header. */
    public void put(final int bodyLength) {
        length = WireLimits.HEADER_LENGTH + bodyLength;
    }

    public boolean isPending() {
        return length > 0;
    }

    /** Sends the pending message. Returns false under back pressure; no other message may be put until it succeeds. */
    public boolean flush() {
        if (length > 0 && publication.offer(message, length) < 0) {
            return false;
        }
        length = 0;
        return true;
    }
}
