package io.fencegate.client.link;

/**
 * Where a client's servers are now. A null field means that the configured value still holds.
 *
 * @param sequencer the nodes, as {@code 0=host:port,1=host:port}
 * @param gateway the channel of all partitions
 * @param aeronDirectory the media driver of a client that has lost the one of its IPC gateway
 * @param resizes how often the cluster was resized under this client, which ends all sessions
 */
public record ServerList(String sequencer, String gateway, String aeronDirectory, int resizes) {
    /** The list of a client whose settings are up to date. */
    public static final ServerList CONFIGURED = new ServerList(null, null, null, 0);

    public String sequencerOr(final String configured) {
        return sequencer == null ? configured : sequencer;
    }

    public String gatewayOr(final String configured) {
        return gateway == null ? configured : gateway;
    }
}
