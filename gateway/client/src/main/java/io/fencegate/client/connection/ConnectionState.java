package io.fencegate.client.connection;

/** Whether a {@link FencegateConnection} reaches its servers. An external lock service is not covered. */
public enum ConnectionState {
    /** No server is known to be unreachable. */
    CONNECTED,

    /**
     * The sequencer, or a gateway that is needed, has been unreachable for two seconds, or a connection that starts in
     * the background has not reached them yet. The connection keeps trying. Held locks last until their TTL runs out.
     */
    DISCONNECTED,

    /** The connection was closed, or has failed. This state is final. */
    CLOSED
}
