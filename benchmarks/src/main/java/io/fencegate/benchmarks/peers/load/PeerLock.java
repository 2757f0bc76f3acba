package io.fencegate.benchmarks.peers.load;

import java.util.OptionalLong;

/** One client's lock or lease. The same thread acquires and releases it. Calls throw on an unexpected response. */
public interface PeerLock extends AutoCloseable {
    /** Waits for the lock, and returns a token above that of every earlier grant. */
    long acquire() throws Exception;

    /** Returns the token of a grant, or withdraws the request and returns nothing if it is not granted promptly. */
    OptionalLong tryAcquire() throws Exception;

    /** Returns the last payload of the resource of the lock's name, or null. The lock is held. */
    default byte[] read() throws Exception {
        throw new UnsupportedOperationException("this peer's adapter has no reads under a lock");
    }

    /** Writes to the resource of the lock's name under the current grant, and returns whether that was accepted. */
    default boolean write(final byte[] payload) throws Exception {
        throw new UnsupportedOperationException("this peer's adapter has no writes under a lock");
    }

    /** Acquires, writes and releases, in one call if the library has one. Returns whether the write was accepted. */
    default boolean writeOnce(final byte[] payload) throws Exception {
        acquire();
        final boolean isAccepted = write(payload);
        release();
        return isAccepted;
    }

    /** Releases the lock, and throws if it was lost. */
    void release() throws Exception;

    /** Releases the lock, without waiting for the response if the library can do that. */
    default void startRelease() throws Exception {
        release();
    }

    @Override
    void close();
}
