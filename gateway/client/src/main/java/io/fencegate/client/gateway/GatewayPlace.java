package io.fencegate.client.gateway;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.fencegate.client.login.Login;

/**
 * Where a gateway is, and as whom a client comes to it. A session uses response channels: the client subscribes to its
 * answers first, and its publication of requests names that subscription.
 *
 * <pre>
 *            requests, stream 2001, response-correlation-id=I
 *   client -----------------------------------------------------> gateway
 *          &lt;-----------------------------------------------------
 *            answers, stream 2002, control-mode=response
 * </pre>
 *
 * A replay has a connection of its own, made in the same way by the streams 2003 and 2004. On either the client logs in, if
 * the gateway asks for that.
 *
 * <p>Immutable; any thread.
 */
public final class GatewayPlace {
    private static final String TERM_LENGTH = "1m";

    private final String channel;
    private final String answers;
    private final Login login;
    private final boolean isIpc;

    private GatewayPlace(final String channel, final String answers, final Login login) {
        this.channel = channel;
        this.answers = answers;
        this.login = login;
        isIpc = answers.startsWith(CommonContext.IPC_CHANNEL);
    }

    /**
     * A gateway to which the client does not say who it is.
     *
     * @param channel {@code aeron:ipc}, or {@code aeron:udp?endpoint=host:port|control=host:port}
     * @return its place
     * @throws IllegalArgumentException if it is neither
     */
    public static GatewayPlace of(final String channel) {
        return of(channel, Login.NONE);
    }

    /**
     * A gateway.
     *
     * @param channel {@code aeron:ipc}, or {@code aeron:udp?endpoint=host:port|control=host:port}
     * @param login as whom the client logs in
     * @return its place
     * @throws IllegalArgumentException if the channel is neither
     */
    public static GatewayPlace of(final String channel, final Login login) {
        final ChannelUri requests = ChannelUri.parse(channel);
        if (requests.isIpc()) {
            return new GatewayPlace(channel, "aeron:ipc?control-mode=response", login);
        }
        final String control = requests.remove(CommonContext.MDC_CONTROL_PARAM_NAME);
        if (!requests.isUdp() || control == null || requests.get(CommonContext.ENDPOINT_PARAM_NAME) == null) {
            throw new IllegalArgumentException("the gateway channel must be aeron:ipc or "
                    + "aeron:udp?endpoint=host:port|control=host:port: channel=" + channel);
        }
        return new GatewayPlace(requests.toString(), "aeron:udp?control-mode=response|control=" + control, login);
    }

    boolean isIpc() {
        return isIpc;
    }

    String answers() {
        return answers;
    }

    Login login() {
        return login;
    }

    String requests(final long answersRegistrationId) {
        final ChannelUri uri = ChannelUri.parse(channel);
        if (uri.get(CommonContext.TERM_LENGTH_PARAM_NAME) == null) {
            uri.put(CommonContext.TERM_LENGTH_PARAM_NAME, TERM_LENGTH);
        }
        uri.put(CommonContext.RESPONSE_CORRELATION_ID_PARAM_NAME, Long.toString(answersRegistrationId));
        return uri.toString();
    }
}
