package io.fencegate.client.connection.address;

import java.time.Duration;
import java.util.List;

/** Keeps asking the sequencer's nodes whether a deployment without a gateway has got one. Used on one thread. */
public final class GatewayWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final List<HostPort> nodes;
    private long askedNs = System.nanoTime();
    private volatile boolean hasFound;

    /** Takes the nodes as {@code 0=host:port,1=host:port}. */
    public GatewayWatch(final String sequencer) {
        nodes = GatewayDiscovery.nodesOf(sequencer);
    }

    /** Starts the queries that are due, and returns whether an earlier one has shown a gateway. It does not block. */
    public boolean poll() {
        if (!hasFound && System.nanoTime() - askedNs >= INTERVAL.toNanos()) {
            askedNs = System.nanoTime();
            nodes.forEach(node -> StatusQuery.start(node, INTERVAL).thenAccept(this::onReport));
        }
        return hasFound;
    }

    /** Returns whether a query has shown a gateway. */
    public boolean hasFound() {
        return hasFound;
    }

    private void onReport(final StatusReport report) {
        if (GatewayDiscovery.showsGateway(report)) {
            hasFound = true;
        }
    }
}
