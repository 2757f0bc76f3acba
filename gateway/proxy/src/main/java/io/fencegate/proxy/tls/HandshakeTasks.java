package io.fencegate.proxy.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.util.concurrent.Executor;

/**
 * Runs the expensive steps of one socket's handshake on another thread, and does not read the socket meanwhile. Netty
 * would buffer that input without a limit.
 */
final class HandshakeTasks extends ChannelOutboundHandlerAdapter implements Executor {
    private final Channel channel;
    private final Executor threads;
    private int pending;

    HandshakeTasks(final Channel channel, final Executor threads) {
        this.channel = channel;
        this.threads = threads;
    }

    @Override
    public void execute(final Runnable task) {
        if (!channel.eventLoop().inEventLoop()) {
            threads.execute(task);
            return;
        }
        pending++;
        channel.config().setAutoRead(false);
        threads.execute(() -> {
            try {
                task.run();
            } finally {
                if (!channel.eventLoop().isShuttingDown()) {
                    channel.eventLoop().execute(this::onTaskDone);
                }
            }
        });
    }

    @Override
    public void read(final ChannelHandlerContext context) {
        if (pending == 0) {
            context.read();
        }
    }

    private void onTaskDone() {
        if (--pending == 0) {
            channel.config().setAutoRead(true);
            channel.read();
        }
    }
}
