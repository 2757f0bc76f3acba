package io.fencegate.benchmarks.peers.server;

import java.io.IOException;
import java.nio.file.Path;

/** How one kind of server is started. Stateless. */
public interface PeerServer {
    /** Returns what is not installed, in a few words, or null. */
    String missing();

    /**
     * Starts it in an empty directory, and waits until it takes connections.
     *
     * @param isSynced whether a write is on disk before its response is sent
     * @throws IOException if it does not start; the message has its last line of output
     */
    ServerProcess start(Path directory, boolean isSynced) throws IOException;
}
