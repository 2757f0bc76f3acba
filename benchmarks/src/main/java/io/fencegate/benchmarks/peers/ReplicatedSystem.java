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
 * @param title for the reader
 * @param cluster how its members are started
 * @param load makes the command of its clients from the members' ports
 * @param operation what a write is
 * @param unlike how it differs from Fencegate
 * @param isBaseline whether it only echoes, and so has neither a fence nor a pipeline
 */
record ReplicatedSystem(
        String name,
        String title,
        PeerCluster cluster,
        Function<String, List<String>> load,
        String operation,
        String unlike,
        boolean isBaseline) {
    private static final Goal BASELINE_LATENCY = Goal.atMost(1.3);
    private static final Goal PEER_LATENCY = Goal.atMost(0.5);
    private static final Goal PEER_THROUGHPUT = Goal.atLeast(10);

    /** All of them, in the order of the table. */
    static List<ReplicatedSystem> all(final Programs programs, final Libraries libraries) {
        return List.of(
                new ReplicatedSystem(
                        "echo",
                        "Aeron Cluster echo",
                        new EchoCluster(),
                        ports -> Programs.ownJava(EchoPeer.class, ports),
                        "echo of the committed message",
                        "a gateway member's hosting code, settings and JVM flags; the client has a cluster session; checks"
                                + " nothing, has no journal, and responds at Aeron's commit position without confirmations",
                        true),
                new ReplicatedSystem(
                        "etcd",
                        "etcd",
                        new EtcdServer(programs),
                        ports -> Programs.java(
                                libraries.classPathOf("etcd"), "io.fencegate.benchmarks.peers.etcd.EtcdPeer", ports),
                        "txn: put if the fence is the token",
                        "gRPC, with jetcd's asynchronous calls; pending writes may be applied in any order; nothing keeps a"
                                + " client from writing without the comparison; keeps every revision until it is compacted",
                        false),
                new ReplicatedSystem(
                        "zookeeper",
                        "ZooKeeper",
                        new ZooKeeperCluster(libraries),
                        ports -> Programs.java(
                                libraries.classPathOf("zookeeper"),
                                "io.fencegate.benchmarks.peers.zookeeper.ZooKeeperPeer",
                                ports),
                        "conditional setData, forceSync yes",
                        "TCP; a blocking write names the version that the last one left; a pipelined write is an"
                                + " asynchronous multi that checks the fence node and sets the value; nothing keeps a client"
                                + " from writing without the condition; keeps the last value, and each write in its log",
                        false));
    }

    /** The goal for Fencegate's figure divided by this system's. */
    Goal goal(final Workload workload) {
        if (workload.isPipelined()) {
            return PEER_THROUGHPUT;
        }
        if (workload.clients() > 1) {
            return Goal.reported();
        }
        return isBaseline ? BASELINE_LATENCY : PEER_LATENCY;
    }
}
