package io.fencegate.client.gateway;

import io.aeron.ExclusivePublication;
import io.aeron.logbuffer.BufferClaim;
import org.agrona.DirectBuffer;

/** The calls of an Aeron publication that encode and send requests, with their results. Used on the client's thread. */
public interface RequestStream {
    /** Returns the longest message that can be claimed, in bytes. */
    int maxPayloadLength();

    int maxMessageLength();

    long tryClaim(int length, BufferClaim claim);

    long offer(DirectBuffer message, int length);

    /** Sends one message, which consists of the start of {@code head} and a range of {@code body}. */
    long offer(DirectBuffer head, int headLength, DirectBuffer body, int offset, int length);

    /** The stream of a real session. */
    record Published(ExclusivePublication publication) implements RequestStream {
        @Override
        public int maxPayloadLength() {
            return publication.maxPayloadLength();
        }

        @Override
        public int maxMessageLength() {
            return publication.maxMessageLength();
        }

        @Override
        public long tryClaim(final int length, final BufferClaim claim) {
            return publication.tryClaim(length, claim);
        }

        @Override
        public long offer(final DirectBuffer message, final int length) {
            return publication.offer(message, 0, length);
        }

        @Override
        public long offer(
                final DirectBuffer head,
                final int headLength,
                final DirectBuffer body,
                final int offset,
                final int length) {
            return publication.offer(head, 0, headLength, body, offset, length, null);
        }
    }
}
