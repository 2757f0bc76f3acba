package io.fencegate.benchmarks.peers.load;

/** A system that others fence their writes with, as its clients see it. One thread makes the connections. */
public interface Peer extends AutoCloseable {
    /** Returns the version that the server reports. It is empty for Fencegate, whose commit the report has. */
    default String version() throws Exception {
        return "";
    }

    /**
     * Connects one more client.
     *
     * @return the connection, which one thread at a time uses
     * @throws Exception if the server cannot be reached
     */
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
    void close();
}
