package io.fencegate.proxy.backend;

import io.fencegate.client.relay.Topology;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.transport.wakeup.LocalDriver;
import java.util.Optional;

/**
 * The proxy's sessions with the sequencer and the gateways. Only the proxy's event loop uses it, and it never blocks.
 */
public interface Backend extends AutoCloseable {
    /** Returns the state of a new connection, which has not logged in. */
    Caller newCaller();

    /** Sends the requests that are due, and reports the results that have arrived. Returns the work count. */
    int doWork(long nowNs);

    /** Returns whether a response is expected soon. A queued acquire or a blocked read does not count. */
    boolean isAwaitingResponse();

    /** Returns whether an acquire is queued or a read is blocked. */
    boolean hasWaiters();

    /**
     * Returns {@code "sequencer"} while that is unreachable, {@code "gateway"} while the gateways of all partitions are,
     * and otherwise null.
     */
    String unreachableServer();

    /** Returns whether a call awaits the next duty cycle. */
    default boolean hasReadyCalls() {
        return false;
    }

    /** Returns the media driver if it runs in this process, and every response arrives on one of its sockets. */
    default Optional<LocalDriver> udpDriver() {
        return Optional.empty();
    }

    /** Returns the cluster's hosts. It is the same object until they or the gateways' members change. */
    default Topology topology() {
        return Topology.UNKNOWN;
    }

    /** Returns whether the backend finds its servers by itself when their hosts change. Thread-safe. */
    default boolean followsCluster() {
        return false;
    }

    /** Sets the gauges that describe the backend. */
    default void publish(final ProxyCounters counters) {}

    /** Cancels the waits and ends the sessions. It may block for a few seconds. Granted leases run on. */
    @Override
    void close();
}
