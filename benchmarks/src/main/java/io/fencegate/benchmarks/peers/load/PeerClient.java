package io.fencegate.benchmarks.peers.load;

import java.util.OptionalLong;

/** One connection to a peer. Calls throw if the server refuses or cannot be reached. One thread at a time. */
public interface PeerClient extends AutoCloseable {
    /** Opens a resource under a token above all of its earlier ones, and so fences out their holders. */
    FencedWrites open(String resource, long token) throws Exception;

    /** Returns a resource's last payload by a linearizable read, and throws if it has none. */
    byte[] read(String resource) throws Exception;

    /** Returns how many records a resource has, or nothing if the peer keeps only the last value. */
    default OptionalLong records(final String resource) throws Exception {
        return OptionalLong.empty();
    }

    /** Returns a lock that is not held yet. Its grants have a token, such as a revision or a version. */
    default PeerLock lock(final String name) throws Exception {
        throw new UnsupportedOperationException("this peer grants no locks");
    }

    @Override
    void close();
}
