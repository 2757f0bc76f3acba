package io.fencegate.client.fetch;

import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.ReplayEncoder;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/**
 * A read that sends one request on each connection, and gets a stream of messages for it. The gateway serves nothing else
 * on such a connection, so the request has a {@link FetchLink} of its own.
 *
 * <p>Used on the client's thread.
 */
public abstract class StreamRequest extends LinkRequest {
    private boolean isSent;

    protected StreamRequest() {}

    /** Encodes the request for what has not been delivered yet. It may be called again before the request is sent. */
    protected abstract void encode(ReplayEncoder request);

    /** Handles a message whose block lies within its body. Returns false if it is malformed. */
    protected abstract boolean onMessage(MessageHeaderDecoder header, DirectBuffer buffer, int body, int bodyLength);

    /** The stream is over: complete if the verdict is {@code FOUND}, otherwise refused. */
    protected abstract void onEnded(Verdict verdict, long positionFirst);

    protected abstract void onUnreadable(String details);

    /** The connection is closed. Returns whether it has made progress, so that the next one need not back off. */
    protected abstract boolean onDropped();

    /** The gateway has accepted the request, so its silence is no longer a timeout. */
    protected final void onAccepted() {
        link.onStreamAccepted();
    }

    /** Gives up the connection. The link sends the request again on the next one. */
    protected final void reconnect(final String reason) {
        link.lose(reason);
    }

    /** Returns whether a refusal says only that this is the wrong member, or that the secret is in a rotation. */
    protected final boolean mayPassElsewhere(final Verdict refusal) {
        return link.mayPassElsewhere(refusal);
    }

    @Override
    final boolean wantsRequest() {
        return !isSent && !isEnded();
    }

    @Override
    final boolean encode(final FetchConnection connection, final long correlationId) {
        connection.encodeStream(this);
        return false;
    }

    @Override
    final void onSent() {
        isSent = true;
    }

    @Override
    final void onConnectionLost() {
        isSent = false;
    }
}
