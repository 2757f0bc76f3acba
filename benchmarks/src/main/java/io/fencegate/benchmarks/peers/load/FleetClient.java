package io.fencegate.benchmarks.peers.load;

/** One of many clients, with a connection of its own. Calls throw if they get no response. One thread at a time. */
public interface FleetClient extends AutoCloseable {
    /** The TTL of a client's lock. */
    int TTL_MS = 30_000;

    /** The length of what it writes. */
    int PAYLOAD_LENGTH = 64;

    /** Connects clients. Thread-safe. */
    @FunctionalInterface
    interface Factory {
        /** Connects a client, and acquires the lock of this name if it is a holder. */
        FleetClient connect(String name) throws Exception;

        /** Runs a command that only this kind of client has, and returns its figure. */
        default long run(final String command, final int size) throws Exception {
            throw new IllegalArgumentException("no such command: " + command);
        }
    }

    /** Writes under its lock, if it is a holder. Returns false if the lock is lost. */
    boolean write() throws Exception;

    /** Has the servers confirm its lock, or checks its wait or follow. Returns false if a lock is lost. */
    boolean confirm() throws Exception;

    @Override
    void close();
}
