package io.fencegate.proxy.connection;

import io.fencegate.codecs.text.NameText;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.channels.ClosedChannelException;

/** Passes a socket's events from Netty to its connection. */
final class ConnectionAdapter extends ChannelInboundHandlerAdapter {
    private final Connections owner;
    private final Connection connection;

    ConnectionAdapter(final Connections owner, final Connection connection) {
        this.owner = owner;
        this.connection = connection;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object bytes) {
        connection.onInput((ByteBuf) bytes);
        owner.enforceMemoryLimit();
    }

    @Override
    public void channelUnregistered(final ChannelHandlerContext context) {
        connection.onSocketClosed();
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            connection.onInputEnded();
        }
        if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
            return;
        }
        if (handshake.isSuccess()) {
            connection.onHandshake();
        } else if (!(handshake.cause() instanceof ClosedChannelException)) {
            owner.report(ProxyCounter.TLS_HANDSHAKE_FAILURES, connection.peer(), describe(handshake.cause()));
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable failure) {
        owner.onException(connection, failure);
    }

    /** Netty's message about plain text may quote it, and it may be a login. */
    private static String describe(final Throwable failure) {
        return failure instanceof NotSslRecordException
                ? "the client does not use TLS"
                : "the TLS handshake failed: " + NameText.printable(String.valueOf(failure.getMessage()));
    }
}
