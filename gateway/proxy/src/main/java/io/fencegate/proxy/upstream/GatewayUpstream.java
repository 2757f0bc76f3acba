package io.fencegate.proxy.upstream;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.gateway.RequestStream;
import io.fencegate.client.gateway.SessionChannel;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.proxy.backend.Upstream;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** One client's own connection to a gateway of a release without trunks. It does not look at the messages. */
final class GatewayUpstream implements Upstream {
    /** Bounds how far one poll can exceed the client's credit. */
    private static final int FRAGMENTS_PER_POLL = 8;

    private final Supplier<Aeron> driver;
    private final GatewayPlace gateway;
    private final StreamKind kind;
    private final Listener listener;
    private SessionChannel channel;

    /** Null until the gateway is connected. */
    private RequestStream requests;

    GatewayUpstream(
            final Supplier<Aeron> driver, final GatewayPlace gateway, final StreamKind kind, final Listener listener) {
        this.driver = driver;
        this.gateway = gateway;
        this.kind = kind;
        this.listener = listener;
    }

    @Override
    public int poll(final long nowNs) {
        if (requests == null) {
            return connect();
        }
        final int fragments = channel.poll(FRAGMENTS_PER_POLL);
        if (fragments == 0 && channel.isEnded()) {
            onLost("ended=responses");
        }
        return fragments;
    }

    private int connect() {
        if (channel == null) {
            return tryOpen() ? 1 : 0;
        }
        final RequestStream added = channel.takeRequests();
        if (added == null) {
            return 0;
        }
        if (!channel.canSend()) {
            // It runs the media driver. No response can precede the first request.
            return channel.poll(0);
        }
        requests = added;
        listener.onConnected(requests.maxMessageLength());
        return 1;
    }

    private boolean tryOpen() {
        try {
            final SessionChannel.Factory channels = SessionChannel.to(gateway, kind, driver);
            if (channels != null) {
                channel = channels.open(
                        (buffer, offset, length, header) -> listener.onMessage(buffer, offset, length), this::onLost);
            }
        } catch (final AeronException | IllegalStateException driverLost) {
            onLost("unreachable=mediaDriver");
        }
        return channel != null;
    }

    private void onLost(final String reason) {
        listener.onEnded(null, reason);
    }

    @Override
    public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
        return channel.isSent(requests.offer(buffer, 0, buffer, offset, length));
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}
