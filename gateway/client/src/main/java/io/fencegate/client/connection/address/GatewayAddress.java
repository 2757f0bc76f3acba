package io.fencegate.client.connection.address;

/** Translates the {@code gateway} parameter of a connection string into an Aeron channel. */
public final class GatewayAddress {
    /** The channel of a gateway that shares the client's media driver. */
    public static final String IPC_CHANNEL = "aeron:ipc";

    private static final int DEFAULT_PORT = 13_140;

    private GatewayAddress() {}

    /** Parses {@code ipc} or {@code host[:requestPort][/responsePort]}. The response port defaults to the next one. */
    public static String toChannel(final String text) {
        if (text.equals("ipc")) {
            return IPC_CHANNEL;
        }
        if (text.contains(",")) {
            throw new IllegalArgumentException("gateway takes one address, not a list");
        }
        final String[] parts = text.split("/", 2);
        final HostPort requests = HostPort.parse("gateway", parts[0], DEFAULT_PORT);
        final HostPort responses = HostPort.parse(
                "gateway responses", requests.host() + (parts.length == 1 ? "" : ":" + parts[1]), requests.port() + 1);
        return "aeron:udp?endpoint=" + requests + "|control=" + responses;
    }
}
