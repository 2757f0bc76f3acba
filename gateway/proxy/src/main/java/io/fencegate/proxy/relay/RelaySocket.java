package io.fencegate.proxy.relay;

import io.fencegate.client.relay.FramingException;
import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/** Connects a {@link Relay} to its client's socket, and keeps the times of its last activity. Runs on the event loop. */
final class RelaySocket extends ChannelInboundHandlerAdapter implements ChannelFutureListener {
    /** As long as the servers keep a silent client's session. */
    private static final long SILENCE_MAX_NS = TimeUnit.SECONDS.toNanos(10);

    /** A poll takes few messages of each stream, and their frames should share a write. */
    private static final int POLLS_MAX = 16;

    final Channel channel;

    /** Whether it is among the relays that are polled in every duty cycle. */
    boolean isActive;

    long activeNs;

    /** Whether the client has sent a request since the last output. */
    private boolean hasNewRequest;

    /** Whether it has had several requests pending since it became active, so that output does not end the wait. */
    private boolean isPipelining;

    private final Relays owner;
    private final Relay relay;
    private long receivedNs;
    private long sentNs;
    private boolean isWriting;
    private boolean isClosed;

    RelaySocket(final Relays owner, final Channel channel, final Relay relay, final long nowNs) {
        this.owner = owner;
        this.channel = channel;
        this.relay = relay;
        receivedNs = nowNs;
        sentNs = nowNs;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) {
        final ByteBuf bytes = (ByteBuf) message;
        try {
            if (!isClosed) {
                final int length = bytes.readableBytes();
                bytes.readBytes(relay.input.room(length));
                relay.input.onAdded(length);
                onInput();
            }
        } finally {
            bytes.release();
        }
    }

    private void onInput() {
        receivedNs = owner.nowNs();
        try {
            if (relay.onInput()) {
                isPipelining = isActive && (isPipelining || hasNewRequest);
                hasNewRequest = true;
                owner.activate(this, receivedNs);
            }
        } catch (final FramingException invalid) {
            owner.report(ProxyCounter.PROTOCOL_ERRORS, this, invalid.getMessage());
            close();
        }
    }

    /** Polls the streams, writes their output, and returns the work count. */
    int poll(final long nowNs) {
        int workCount = 0;
        for (int polls = 0; polls < POLLS_MAX && !isClosed; polls++) {
            final int polled = relay.poll(nowNs);
            workCount += polled;
            // One message is a blocking call's response, which should not wait for another poll.
            if (polled <= 1) {
                break;
            }
        }
        if (relay.isLoginOutdated()) {
            close();
        }
        if (relay.output.isEmpty() && nowNs - sentNs >= RelayProtocol.HEARTBEAT_INTERVAL_NS) {
            relay.output.add(RelayProtocol.HEARTBEAT, 0, 0);
        } else if (!relay.output.isEmpty()) {
            hasNewRequest = false;
        }
        write(nowNs);
        return workCount;
    }

    /** Netty gets one chunk at a time, so that it buffers no more than that for a client that does not read. */
    private void write(final long nowNs) {
        if (!isWriting && !isClosed && !relay.output.isEmpty()) {
            final ByteBuffer chunk = relay.output.first(Relay.OUTPUT_LENGTH_FULL);
            final int length = chunk.remaining();
            final ByteBuf bytes = channel.alloc().ioBuffer(length).writeBytes(chunk);
            relay.output.skip(length);
            isWriting = true;
            sentNs = nowNs;
            channel.writeAndFlush(bytes).addListener(this);
        }
    }

    @Override
    public void operationComplete(final ChannelFuture write) {
        isWriting = false;
        if (!write.isSuccess()) {
            channel.close();
        }
    }

    /** {@code pausedNs} is a time for which the proxy itself did not run, and which does not count. */
    void checkSilence(final long nowNs, final long pausedNs) {
        receivedNs += Math.min(pausedNs, nowNs - receivedNs);
        if (nowNs - receivedNs > SILENCE_MAX_NS) {
            owner.report(ProxyCounter.CONNECTIONS_TIMED_OUT, this, "a Java client was silent");
            close();
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            close();
        }
    }

    @Override
    public void channelUnregistered(final ChannelHandlerContext context) {
        close();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable failure) {
        owner.onException(this, failure);
    }

    boolean expectsResponse() {
        return hasNewRequest || isPipelining;
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        if (!isClosed) {
            isClosed = true;
            channel.close();
            relay.close();
        }
    }
}
