package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.link.ResponseWait;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.relay.SocketWait;
import java.util.concurrent.TimeUnit;

/**
 * Supplies a connection's polling client and owns its media driver, if it has one. The defaults are those of a source
 * that has only one client.
 */
public interface ClientSource extends AutoCloseable {
    /** Returns a client that has reached the sequencer. */
    FencegateClient connect();

    long clientId();

    boolean hasGateway();

    default boolean hasSequencer() {
        return true;
    }

    /** Returns how long a timed acquire waits for a silent server, past its deadline, to learn whether the lock is free. */
    default long graceNs() {
        return TimeUnit.SECONDS.toNanos(1);
    }

    /** Prepares to connect through {@link #reconnectIfMoved()} instead. It throws if that could never succeed. */
    default void connectLater() {
        throw new UnsupportedOperationException("This source cannot connect in the background.");
    }

    /** Returns why the last {@link #reconnectIfMoved()} found no server, or null. Thread-safe. */
    default FencegateException connectFailure() {
        return null;
    }

    /** Returns a client with the same clientId if the servers have moved or after {@link #reset()}, or else null. */
    default FencegateClient reconnectIfMoved() {
        return null;
    }

    /** Returns why {@link #reconnectIfMoved()} replaces a client that works. */
    default LossReason moveReason() {
        return LossReason.SERVER_MOVED;
    }

    /** Whether the client must be discarded, as after its media driver has died. It throws if a new one would fail too. */
    default boolean hasFailed() {
        return false;
    }

    /** Returns why {@link #hasFailed()}. */
    default LossReason failureReason() {
        return LossReason.DRIVER_FAILED;
    }

    /** The client was discarded: stops the source's own media driver, and starts again from nothing. */
    default void reset() {}

    /** Returns what the connection's thread sleeps on if the clients use a proxy, or else null. */
    default SocketWait sleeper() {
        return null;
    }

    /** Returns the last client's link to its proxy, or null. */
    default RelayLink relay() {
        return null;
    }

    /** Returns what the last client's callers may sleep on, or null. With a single gateway, spinning serves them better. */
    default ResponseWait newResponseWait() {
        return null;
    }

    @Override
    default void close() {}
}
