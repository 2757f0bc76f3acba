package io.fencegate.benchmarks.peers.load;

/** The adapter of a system with fenced writes. Calls throw if its server cannot be reached. One thread. */
public interface Peer extends AutoCloseable {
    /** Returns the version that the server reports. It is empty for Fencegate, whose commit the report has. */
    default String version() throws Exception {
        return "";
    }

    /** Connects one more client. */
    PeerClient connect() throws Exception;

    /**
     * Returns a client for one more thread of an application. Such clients share one connection if the library's
     * connections are thread-safe.
     */
    default PeerClient connectShared() throws Exception {
        return connect();
    }

    /** Opens an empty log with a name. */
    default PeerLog log(final String name) {
        throw new UnsupportedOperationException("this peer has no logs");
    }

    @Override
    default void close() {}
}
