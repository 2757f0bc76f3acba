package io.fencegate.proxy.connection;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;

/** Opens the listening socket, and sets the options of those that it accepts. */
final class Listener {
    private static final int BACKLOG = 4096;
    private static final int READ_LENGTH_MIN = 512;
    private static final int READ_LENGTH_INITIAL = 2048;

    /** With these, a waiter whose host has vanished leaves the queue after a minute. */
    private static final int KEEP_ALIVE_IDLE_S = 30;

    private static final int KEEP_ALIVE_INTERVAL_S = 10;
    private static final int KEEP_ALIVE_PROBES = 3;

    private Listener() {}

    static ChannelFuture bind(
            final EventLoop loop, final InetSocketAddress address, final Consumer<SocketChannel> onAccepted) {
        return new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEP_ALIVE_IDLE_S)
                .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEP_ALIVE_INTERVAL_S)
                .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KEEP_ALIVE_PROBES)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(final SocketChannel channel) {
                        channel.config().setRecvByteBufAllocator(oneChunkPerDutyCycle());
                        onAccepted.accept(channel);
                    }
                })
                .bind(address);
    }

    private static AdaptiveRecvByteBufAllocator oneChunkPerDutyCycle() {
        final AdaptiveRecvByteBufAllocator reads =
                new AdaptiveRecvByteBufAllocator(READ_LENGTH_MIN, READ_LENGTH_INITIAL, ConnectionLimits.CHUNK_LENGTH);
        reads.maxMessagesPerRead(1);
        return reads;
    }
}
