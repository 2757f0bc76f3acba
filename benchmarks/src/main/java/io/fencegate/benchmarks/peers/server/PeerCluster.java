package io.fencegate.benchmarks.peers.server;

import io.fencegate.benchmarks.run.Scratch;
import java.io.IOException;

/** Starts three members of one kind of server, which sync a write on a majority before it is acknowledged. Stateless. */
public interface PeerCluster {
    /** {@return what is not installed, in a few words, or null} */
    String missing();

    /** Starts the members, and waits until they take connections. The caller closes the scratch after them. */
    ServerGroup start(Scratch scratch) throws IOException;
}
