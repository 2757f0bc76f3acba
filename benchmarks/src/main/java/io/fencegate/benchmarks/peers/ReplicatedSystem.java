package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.peers.client.EchoPeer;
import io.fencegate.benchmarks.peers.server.EchoCluster;
import io.fencegate.benchmarks.peers.server.EtcdServer;
import io.fencegate.benchmarks.peers.server.Libraries;
import io.fencegate.benchmarks.peers.server.PeerCluster;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ZooKeeperCluster;
import java.util.List;
import java.util.function.Function;

/**
 * A cluster that a replicated gateway is compared with. Immutable.
 *
 * @param name by which it is chosen and installed
 * @param title in reports
 * @param cluster how its members are started
 * @param load makes the command of its clients from the members' ports
 * @param isBaseline whether it only echoes, and so has no fence
 */
record ReplicatedSystem(
        String name, String title, PeerCluster cluster, Function<String, List<String>> load, boolean isBaseline) {
    /** Returns all of them, in the order of the report. */
    static List<ReplicatedSystem> all(final Programs programs, final Libraries libraries) {
        return List.of(
                new ReplicatedSystem(
                        "echo",
                        "Aeron Cluster echo",
                        new EchoCluster(),
                        ports -> Programs.ownJava(EchoPeer.class, ports),
                        true),
                new ReplicatedSystem(
                        "etcd", "etcd", new EtcdServer(programs), load(libraries, "etcd", "EtcdPeer"), false),
                new ReplicatedSystem(
                        "zookeeper",
                        "ZooKeeper",
                        new ZooKeeperCluster(libraries),
                        load(libraries, "zookeeper", "ZooKeeperPeer"),
                        false));
    }

    private static Function<String, List<String>> load(
            final Libraries libraries, final String peer, final String adapter) {
        return ports -> Programs.java(
                libraries.classPathOf(peer), "io.fencegate.benchmarks.peers." + peer + "." + adapter, ports);
    }

    /** Returns the goal for Fencegate's figure divided by this system's: the p50 with one pending write, else the rate. */
    Goal goal(final int window) {
        if (window == 1) {
            return Goal.atMost(isBaseline ? 1.3 : 0.5);
        }
        return Goal.atLeast(isBaseline ? 0.7 : 10);
    }
}
