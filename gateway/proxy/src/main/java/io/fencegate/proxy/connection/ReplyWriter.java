package io.fencegate.proxy.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;

/**
 * A connection's unsent replies. It gives the socket one chunk at a time, so a long reply is not encrypted all at once,
 * and a slow reader's progress is seen. It holds no buffer while it is empty.
 */
final class ReplyWriter implements ChannelFutureListener {
    private static final int INITIAL_CAPACITY = 256;

    private final Channel channel;
    private final Runnable onWritten;
    private ByteBuf filling;
    private ByteBuf sending;
    private boolean isWriting;
    private boolean hasDiscarded;

    /** {@code onWritten} runs whenever the socket has taken a chunk. */
    ReplyWriter(final Channel channel, final Runnable onWritten) {
        this.channel = channel;
        this.onWritten = onWritten;
    }

    /** Returns the buffer for the next reply. */
    ByteBuf buffer() {
        if (filling == null) {
            filling = channel.alloc().ioBuffer(INITIAL_CAPACITY);
        }
        return filling;
    }

    /** Returns whether the socket has taken every reply, and none was discarded. */
    boolean isComplete() {
        return isEmpty() && !hasDiscarded;
    }

    boolean isEmpty() {
        return !hasUnflushed() && !isWriting;
    }

    /** Leaves out the last chunk. Netty may report a TLS write as complete only after the client has responded to it. */
    boolean hasUnflushed() {
        return filling != null || sending != null;
    }

    boolean isFull() {
        return sending != null || (filling != null && filling.readableBytes() >= ConnectionLimits.CHUNK_LENGTH);
    }

    /** Returns whether a chunk waits for room in the socket. */
    boolean isWriting() {
        return isWriting;
    }

    long memory() {
        return (filling == null ? 0 : filling.capacity())
                + (sending == null ? 0 : sending.capacity())
                + (isWriting ? ConnectionLimits.CHUNK_LENGTH : 0);
    }

    /** Writes the next chunk, unless the last one is still in progress. */
    void flush() {
        if (isWriting || isEmpty()) {
            return;
        }
        final ByteBuf chunk;
        if (sending == null && filling.readableBytes() <= ConnectionLimits.CHUNK_LENGTH) {
            chunk = filling;
            filling = null;
        } else {
            chunk = nextChunk();
        }
        isWriting = true;
        channel.writeAndFlush(chunk).addListener(this);
    }

    @Override
    public void operationComplete(final ChannelFuture write) {
        if (write.isSuccess()) {
            isWriting = false;
            onWritten.run();
        } else {
            channel.close();
        }
    }

    /** Frees the replies that the socket has not been given. */
    void discard(final boolean hasUnencodedReplies) {
        hasDiscarded = hasUnencodedReplies || filling != null || sending != null;
        if (filling != null) {
            filling.release();
            filling = null;
        }
        if (sending != null) {
            sending.release();
            sending = null;
        }
    }

    /** Returns a copy, because a slice that is stuck in the socket's queue would keep the whole buffer. */
    private ByteBuf nextChunk() {
        if (sending == null) {
            sending = filling;
            filling = null;
        }
        final int length = Math.min(sending.readableBytes(), ConnectionLimits.CHUNK_LENGTH);
        final ByteBuf chunk = channel.alloc().ioBuffer(length).writeBytes(sending, length);
        if (!sending.isReadable()) {
            sending.release();
            sending = null;
        }
        return chunk;
    }
}
