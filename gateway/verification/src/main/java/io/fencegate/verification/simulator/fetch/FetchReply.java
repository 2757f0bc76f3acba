package io.fencegate.verification.simulator.fetch;

import io.fencegate.client.fetch.FetchedMessage;
import io.fencegate.client.session.reader.FetchResponse;
import io.fencegate.codecs.wire.FetchedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

/**
 * The response to a fetch. Immutable.
 *
 * @param request its identity takes the place of the correlation ID
 * @param message an encoded {@code Fetched}
 */
public record FetchReply(FetchRequest request, DirectBuffer message) {
    /** Decodes the message as the client does. */
    public FetchResponse decode() {
        final FetchedMessage response = new FetchedMessage();
        final int body = MessageHeaderDecoder.ENCODED_LENGTH;
        if (!response.wrap(message, body, message.capacity() - body, FetchedDecoder.BLOCK_LENGTH)) {
            throw new IllegalStateException("the client cannot decode a response: resource=" + request.resource());
        }
        return response;
    }
}
