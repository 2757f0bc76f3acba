package io.fencegate.proxy.relay;

import io.fencegate.client.relay.FramingException;
import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.client.session.WakeupScheduler;
import io.fencegate.proxy.backend.Upstreams;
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
final class RelaySocket extends ChannelInboundHandlerAdapter implements ChannelFutureListener, GradualClose.Client {
    /** After this long without a message, a client gives back its grown buffers, and its series of requests ends. */
    static final long IDLE_NS = TimeUnit.SECONDS.toNanos(1);

    /** A series of this many requests is more than a connect or a failover takes. */
    private static final int BUSY_REQUESTS_MIN = 32;

    /** A poll takes few messages of each stream, and their frames should share a write. */
    private static final int POLLS_MAX = 16;

    final Channel channel;
    final Turn turn = new Turn();

    /** Whether it is among the relays for which the event loop stays awake. */
    boolean isActive;

    /** Whether it is among the relays that are swept, because an upstream cannot say when it has work. */
    boolean isSwept;

    /** When a message last passed in either direction. */
    long activeNs;

    /** Whether the client has sent a request since the last output. */
    private boolean hasNewRequest;

    /** Whether it has had several requests pending since it became active, so that output does not end the wait. */
    private boolean isPipelining;

    private final Relays owner;
    private final Relay relay;
    private int requestsInSeries;
    private long receivedNs;
    private long sentNs;
    private int writingLength;
    private int countedMemory;
    private boolean isCountedAsWaiting;
    private boolean isClosed;

    /** The socket's place in the queue and among the timers. */
    final class Turn extends WakeupScheduler.Entry {
        RelaySocket socket() {
            return RelaySocket.this;
        }
    }

    RelaySocket(final Relays owner, final Channel channel, final Upstreams servers, final long nowNs) {
        this.owner = owner;
        this.channel = channel;
        relay = new Relay(servers, () -> owner.schedule(this));
        receivedNs = nowNs;
        sentNs = nowNs;
        activeNs = nowNs;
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
            final int requests = relay.onInput();
            if (requests > 0) {
                onRequests(requests);
            }
            acknowledgePartialFrame();
        } catch (final FramingException invalid) {
            owner.report(ProxyCounter.PROTOCOL_ERRORS, this, invalid.getMessage());
            close();
        }
        owner.schedule(this);
        account(receivedNs);
        owner.enforceMemoryLimit();
    }

    /** On a slow link, the client's probe waits behind the rest of a long message. */
    private void acknowledgePartialFrame() {
        if (!relay.input.isEmpty()
                && relay.output.isEmpty()
                && receivedNs - sentNs >= RelayProtocol.HEARTBEAT_INTERVAL_NS) {
            relay.output.add(RelayProtocol.HEARTBEAT, 0, 0);
        }
    }

    private void onRequests(final int count) {
        final int earlier = receivedNs - activeNs < IDLE_NS ? requestsInSeries : 0;
        requestsInSeries = Math.min(earlier + count, BUSY_REQUESTS_MIN);
        isPipelining = isActive && (isPipelining || hasNewRequest);
        hasNewRequest = true;
        owner.onActivity(this, receivedNs);
    }

    /** Takes a turn: polls the streams, writes their output, sets the timer, and returns the work count. */
    int poll(final long nowNs, final long realNs) {
        int workCount = 0;
        for (int polls = 0; polls < POLLS_MAX && !isClosed; polls++) {
            final int polled = relay.poll(realNs);
            workCount += polled;
            // One message is a blocking call's response, which should not wait for another poll.
            if (polled <= 1) {
                break;
            }
        }
        if (workCount > 0) {
            hasNewRequest &= relay.output.isEmpty();
            owner.onActivity(this, nowNs);
            owner.schedule(this);
        }
        if (relay.isLoginOutdated() || !relay.announce(owner.topology())) {
            close();
        } else if (!isClosed && nowNs - silenceEndNs() >= 0) {
            owner.report(ProxyCounter.CONNECTIONS_TIMED_OUT, this, "a Java client was silent");
            close();
        }
        if (!isClosed) {
            addHeartbeat(nowNs);
            write(nowNs);
            account(nowNs);
            setTimer(nowNs);
        }
        return workCount;
    }

    private long silenceEndNs() {
        return receivedNs + TimeUnit.MILLISECONDS.toNanos(relay.silenceMaxMs());
    }

    private void addHeartbeat(final long nowNs) {
        relay.announce(owner.loadDelayMs());
        if (needsHeartbeats() && nowNs - sentNs >= RelayProtocol.HEARTBEAT_INTERVAL_NS) {
            relay.output.add(RelayProtocol.HEARTBEAT, 0, 0);
        }
    }

    private boolean needsHeartbeats() {
        return !relay.sendsProbes() && relay.output.isEmpty();
    }

    private void setTimer(final long nowNs) {
        owner.scheduleBy(this, silenceEndNs());
        if (needsHeartbeats()) {
            owner.scheduleBy(this, sentNs + RelayProtocol.HEARTBEAT_INTERVAL_NS);
        }
        if (nowNs - activeNs < IDLE_NS) {
            owner.scheduleBy(this, activeNs + IDLE_NS);
        }
    }

    /** Gives back the buffers that it can spare, and updates the owner's totals. */
    private void account(final long nowNs) {
        final boolean isIdle = nowNs - activeNs >= IDLE_NS;
        if (isIdle || owner.isMemoryScarce()) {
            relay.shrink();
        }
        // Only after a single request, such as a renewal, does output prove that no response is left.
        final boolean awaitsGateway = hasNewRequest && !relay.isLastRequestForSequencer();
        final boolean isWaiting = relay.mayBeWaiting() || !isIdle && (awaitsGateway || requestsInSeries > 1);
        if (!isClosed) {
            count(relay.memory() + writingLength, isWaiting);
        }
    }

    private void count(final int memory, final boolean isWaiting) {
        owner.addToTotals(memory - countedMemory, (isWaiting ? 1 : 0) - (isCountedAsWaiting ? 1 : 0));
        countedMemory = memory;
        isCountedAsWaiting = isWaiting;
    }

    /** Netty gets one chunk at a time, so that it buffers no more than that for a client that does not read. */
    private void write(final long nowNs) {
        if (writingLength == 0 && !relay.output.isEmpty()) {
            final ByteBuffer chunk = relay.output.first(Relay.OUTPUT_LENGTH_FULL);
            final int length = chunk.remaining();
            final ByteBuf bytes = channel.alloc().ioBuffer(length).writeBytes(chunk);
            relay.output.skip(length);
            writingLength = length;
            sentNs = nowNs;
            channel.writeAndFlush(bytes).addListener(this);
        }
    }

    @Override
    public void operationComplete(final ChannelFuture write) {
        writingLength = 0;
        if (write.isSuccess()) {
            owner.schedule(this);
        } else {
            channel.close();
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

    boolean isBusy() {
        return requestsInSeries == BUSY_REQUESTS_MIN;
    }

    boolean needsPolls() {
        return relay.needsPolls();
    }

    int memory() {
        return countedMemory;
    }

    @Override
    public boolean askToMove() {
        if (!isClosed && relay.sendsProbes()) {
            relay.output.add(RelayProtocol.MOVE, 0, 0);
            owner.schedule(this);
        }
        return relay.sendsProbes();
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            count(0, false);
            owner.remove(this);
            channel.close();
            relay.close();
        }
    }
}
