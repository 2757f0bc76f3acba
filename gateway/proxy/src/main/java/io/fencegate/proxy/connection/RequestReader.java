package io.fencegate.proxy.connection;

import io.fencegate.proxy.resp.Request;
import io.fencegate.proxy.resp.RequestParser;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.ByteToMessageDecoder;

/**
 * A connection's input. The socket is read only while everything that has arrived is parsed, so a full pipeline pushes
 * back on the client. It holds no buffer in between.
 */
final class RequestReader {
    private final RequestParser parser = new RequestParser();
    private final Channel channel;
    private ByteBuf unparsed;
    private boolean isPaused;
    private boolean isClosed;
    private long requestStartNs;

    RequestReader(final Channel channel) {
        this.channel = channel;
    }

    /** Takes ownership of bytes from the socket. */
    void add(final ByteBuf bytes) {
        if (isClosed || !bytes.isReadable()) {
            bytes.release();
        } else if (unparsed == null) {
            unparsed = bytes;
        } else {
            unparsed = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(channel.alloc(), unparsed, bytes);
        }
    }

    /** Returns the next request, or null if more input is needed. */
    Request next(final int lengthMax, final long nowNs) {
        if (unparsed == null) {
            return null;
        }
        // The time for which the proxy did not read is not the client's delay.
        final boolean isContinued = parser.isInRequest() && !isPaused;
        final Request request = parser.next(unparsed, lengthMax);
        if (request != null || !isContinued) {
            requestStartNs = nowNs;
        }
        if (!unparsed.isReadable()) {
            release();
        }
        return request;
    }

    /** Stops or resumes reading the socket, depending on whether input is left. */
    void applyBackPressure() {
        if (isPaused || unparsed != null) {
            isPaused = unparsed != null;
            channel.config().setAutoRead(!isPaused);
        }
    }

    boolean hasUnparsedInput() {
        return unparsed != null;
    }

    boolean isInRequest() {
        return parser.isInRequest();
    }

    long requestStartNs() {
        return requestStartNs;
    }

    long memory() {
        return parser.memory() + (unparsed == null ? 0 : unparsed.capacity());
    }

    /** Discards the input so far, and all that follows. */
    void close() {
        isClosed = true;
        parser.close();
        release();
        applyBackPressure();
    }

    private void release() {
        if (unparsed != null) {
            unparsed.release();
            unparsed = null;
        }
    }
}
