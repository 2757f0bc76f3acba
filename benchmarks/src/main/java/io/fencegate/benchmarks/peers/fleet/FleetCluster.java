package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.peers.server.ServerGroup;
import java.util.List;

/** Three servers that take TLS connections on the loopback interface. One thread. */
interface FleetCluster {
    ServerGroup servers();

    /** Returns the hosts that lead, one for each replicated log; none unless every server is ready. */
    List<Integer> leaders();

    /** Returns the command of the process whose clients a step connects. */
    List<String> clients(FleetStep.Kind step);
}
