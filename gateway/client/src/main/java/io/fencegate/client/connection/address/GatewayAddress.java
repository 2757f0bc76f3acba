package io.fencegate.client.connection.address;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.fencegate.client.gateway.GatewayPlace;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Translates the {@code gateway} parameter of a connection string into an Aeron channel. */
public final class GatewayAddress {
    /** The channel of a gateway that shares the client's media driver. */
    public static final String IPC_CHANNEL = "aeron:ipc";

    private static final int DEFAULT_PORT = 13_140;

    private GatewayAddress() {}

    /**
     * Parses {@code ipc}, {@code host[:requestPort][/responsePort]}, or a comma-separated list of the latter for a
     * replicated gateway. Semicolons separate partitions. The response port defaults to the next one.
     */
    public static String toChannel(final String text) {
        final String channel = Arrays.stream(text.split(";", -1))
                .map(GatewayAddress::ofPartition)
                .collect(Collectors.joining(";"));
        GatewayPlace.partitions(channel);
        return channel;
    }

    /** The reverse of {@link #toChannel}. It drops a channel's other parameters. */
    public static String ofChannel(final String channel) {
        return GatewayPlace.partitions(channel).stream()
                .map(partition -> Arrays.stream(partition.split(",(?=\\s*aeron:)"))
                        .map(GatewayAddress::ofMember)
                        .collect(Collectors.joining(",")))
                .collect(Collectors.joining(";"));
    }

    private static String ofMember(final String channel) {
        final ChannelUri uri = ChannelUri.parse(channel.strip());
        if (uri.isIpc()) {
            return "ipc";
        }
        final String control = uri.get(CommonContext.MDC_CONTROL_PARAM_NAME, "");
        return uri.get(CommonContext.ENDPOINT_PARAM_NAME) + "/" + control.substring(control.lastIndexOf(':') + 1);
    }

    private static String ofPartition(final String text) {
        if (text.equals("ipc")) {
            return IPC_CHANNEL;
        }
        final Map<HostPort, String> channels = new LinkedHashMap<>();
        for (final String address : text.split(",", -1)) {
            if (address.equals("ipc")) {
                throw new IllegalArgumentException("gateway members are reached over UDP, so a list cannot hold ipc");
            }
            add(address, channels);
        }
        return String.join(",", channels.values());
    }

    private static void add(final String text, final Map<HostPort, String> channels) {
        final String[] parts = text.split("/", 2);
        final HostPort requests = HostPort.parse("gateway", parts[0], DEFAULT_PORT);
        final HostPort responses = HostPort.parse(
                "gateway responses", requests.host() + (parts.length == 1 ? "" : ":" + parts[1]), requests.port() + 1);
        if (channels.put(requests, "aeron:udp?endpoint=" + requests + "|control=" + responses) != null) {
            throw new IllegalArgumentException("gateway member " + requests + " is given twice");
        }
    }
}
