package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.link.ResponseWait;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.relay.SocketWait;

/** Supplies a connection's polling client and owns its media driver, if it has one. */
public interface ClientSource extends AutoCloseable {
    /** Returns a client that has reached the sequencer. */
    FencegateClient connect();

    /** Prepares to connect through {@link #reconnectIfMoved()} instead. It throws if that could never succeed. */
    void connectLater();

    /** Returns why the last {@link #reconnectIfMoved()} found no server, or null. Thread-safe. */
    FencegateException connectFailure();

    long clientId();

    /** Returns a client with the same clientId if the servers have moved or after {@link #reset()}, or else null. */
    FencegateClient reconnectIfMoved();

    /** Returns why {@link #reconnectIfMoved()} replaces a client that works. */
    default String moveReason() {
        return "the local Fencegate restarted on other ports";
    }

    /** Whether the client must be discarded, as after its media driver has died. It throws if a new one would fail too. */
    boolean hasFailed();

    /** Returns why {@link #hasFailed()}. */
    default String failureReason() {
        return "the embedded media driver failed";
    }

    /** The client was discarded: stops the source's own media driver, and starts again from nothing. */
    void reset();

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

    boolean hasSequencer();

    boolean hasGateway();

    @Override
    void close();
}
