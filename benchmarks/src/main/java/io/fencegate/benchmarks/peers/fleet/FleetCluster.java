package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.peers.server.Hosts;
import java.util.List;

/** Hosts that a fleet of clients can connect to. One thread. */
interface FleetCluster extends Hosts {
    /** Returns the command of the process whose clients a step connects. */
    List<String> clients(FleetStep.Kind step);
}
