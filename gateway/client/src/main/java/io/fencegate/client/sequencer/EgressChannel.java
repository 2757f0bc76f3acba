package io.fencegate.client.sequencer;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.fencegate.client.link.DaemonThreads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The channel on which the sequencer responds to this client. Sequencer nodes resolve no client host name except
 * localhost, so this class resolves any other name, again for each connection. It does so on a separate thread, because
 * DNS may be slow. The host {@value ReplyRoute#ANY_HOST} stands for the local address that routes to the sequencer.
 *
 * <p>Used on the client's thread.
 */
final class EgressChannel {
    /** Any other response channel was chosen by the user, and is used as it is. */
    private static final Pattern LOOPBACK = Pattern.compile("aeron:udp\\?endpoint=(localhost|127\\.0\\.0\\.1):0");

    private final String channel;
    private final String ingressEndpoints;
    private final String host;
    private final Resolver resolver;
    private CompletableFuture<String> withAddress;

    /** The blocking name service. */
    @FunctionalInterface
    interface Resolver {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    /** Parses an Aeron channel URI, and throws {@link IllegalArgumentException} if it is malformed. */
    EgressChannel(final String channel, final String ingressEndpoints) {
        this(channel, ingressEndpoints, InetAddress::getByName);
    }

    EgressChannel(final String channel, final String ingressEndpoints, final Resolver resolver) {
        this.resolver = resolver;
        this.ingressEndpoints = ingressEndpoints;
        this.channel = channel;
        final String endpoint = ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME);
        final int end = endpoint == null ? -1 : endpoint.lastIndexOf(':');
        final String given = end <= 0 ? "" : endpoint.substring(0, end);
        host = given.equals(ReplyRoute.ANY_HOST) || !given.matches("|\\[.*|[0-9.]+|localhost") ? given : null;
    }

    /**
     * Returns the channel with its host resolved, null during the lookup, or the original channel if the lookup failed.
     */
    String poll() {
        if (host == null) {
            return channel;
        }
        if (withAddress == null) {
            final CompletableFuture<String> found = new CompletableFuture<>();
            DaemonThreads.create("fencegate-lookup", () -> found.complete(lookUp()))
                    .start();
            withAddress = found;
        }
        return withAddress.getNow(null);
    }

    static boolean isLoopback(final String channel) {
        return LOOPBACK.matcher(channel).matches();
    }

    /** Returns the channel for other nodes. Those of a cluster that has grown cannot all reach a loopback address. */
    EgressChannel forNodes(final String endpoints) {
        return new EgressChannel(
                isLoopback(channel) ? "aeron:udp?endpoint=" + ReplyRoute.ANY_HOST + ":0" : channel, endpoints);
    }

    /** Discards the address, so that the next {@link #poll()} resolves the host again. */
    void forget() {
        withAddress = null;
    }

    private String lookUp() {
        try {
            final InetAddress address = host.equals(ReplyRoute.ANY_HOST)
                    ? ReplyRoute.find(ingressEndpoints).orElseThrow(UnknownHostException::new)
                    : resolver.resolve(host);
            final String text = ReplyRoute.format(address);
            final ChannelUri uri = ChannelUri.parse(channel);
            uri.put(
                    CommonContext.ENDPOINT_PARAM_NAME,
                    text + uri.get(CommonContext.ENDPOINT_PARAM_NAME).substring(host.length()));
            return uri.toString();
        } catch (final UnknownHostException | RuntimeException | Error failed) {
            // The connection attempt reports the failure.
            return channel;
        }
    }
}
