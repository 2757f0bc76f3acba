package io.fencegate.proxy.backend;

import io.fencegate.client.relay.StreamKind;
import java.util.List;

/** The servers that one Java client can reach. It selects one by index, and never gives an address. */
public interface Upstreams {
    /** Returns the number of gateway members of each partition. */
    List<Integer> memberCounts();

    /** Starts a connection. The indexes must be within {@link #memberCounts()}. */
    Upstream open(StreamKind kind, int partition, int member, Upstream.Listener listener);
}
