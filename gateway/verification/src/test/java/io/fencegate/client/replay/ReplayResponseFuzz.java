package io.fencegate.client.replay;

import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.verification.fuzz.Listener;
import org.agrona.concurrent.UnsafeBuffer;

/** What a gateway says when it replays. */
public final class ReplayResponseFuzz {
    private ReplayResponseFuzz() {}

    /** Called by Jazzer with any message. {@code FetchResponseFuzz} covers its header, and the end of a replay. */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final int bodyLength = bytes.length - MessageHeaderDecoder.ENCODED_LENGTH;
        final UnsafeBuffer message = new UnsafeBuffer(bytes);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        final Listener listener = new Listener();
        if (bodyLength >= 0
                && header.blockLength() <= bodyLength
                && new ReplayAdapter(listener.as(ReplayAdapter.Listener.class))
                        .onMessage(header, message, MessageHeaderDecoder.ENCODED_LENGTH, bodyLength)) {
            listener.mustHaveHeardOnce();
        }
    }
}
