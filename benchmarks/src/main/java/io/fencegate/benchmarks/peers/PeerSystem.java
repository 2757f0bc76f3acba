package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.EtcdServer;
import io.fencegate.benchmarks.peers.server.JavaServer;
import io.fencegate.benchmarks.peers.server.Libraries;
import io.fencegate.benchmarks.peers.server.PeerServer;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.RedisServer;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * A single server that offers fenced writes and locks, and is compared with Fencegate. Immutable.
 *
 * @param name by which it is chosen and installed
 * @param title in reports
 * @param adapter the main class of its load process
 * @param server starts its server
 * @param durabilities that its server can have
 */
public record PeerSystem(
        String name, String title, String adapter, PeerServer server, Set<DurabilityClass> durabilities) {
    private static final String PACKAGE = "io.fencegate.benchmarks.peers.";
    private static final Set<DurabilityClass> BOTH = Set.of(DurabilityClass.values());

    /** The names of all peers. */
    public static final List<String> NAMES = List.of("redis", "valkey", "etcd", "zookeeper");

    /** Returns all peers, in the order of the report. */
    public static List<PeerSystem> all(final Programs programs, final Libraries libraries) {
        return List.of(
                redis(programs),
                new PeerSystem(
                        "valkey",
                        "Valkey",
                        PACKAGE + "redis.RedisPeer",
                        new RedisServer(programs, "valkey-server"),
                        BOTH),
                new PeerSystem(
                        "etcd",
                        "etcd",
                        PACKAGE + "etcd.EtcdPeer",
                        new EtcdServer(programs),
                        Set.of(DurabilityClass.SYNCED)),
                new PeerSystem(
                        "zookeeper",
                        "ZooKeeper",
                        PACKAGE + "zookeeper.ZooKeeperPeer",
                        new JavaServer(libraries, "zookeeper", PACKAGE + "zookeeper.ZooKeeperNode"),
                        BOTH));
    }

    public static PeerSystem redis(final Programs programs) {
        return new PeerSystem(
                "redis", "Redis", PACKAGE + "redis.RedisPeer", new RedisServer(programs, "redis-server"), BOTH);
    }

    /** Returns what is not installed and how to install it, or null. */
    public String missing(final Installation installation) {
        return installation.missing(name, server.missing());
    }

    /** Starts its server, and so many processes of its clients. */
    public MeasuredSystem start(final Testbed testbed, final DurabilityClass durability, final int processes)
            throws IOException {
        final ServerProcess process = testbed.startPeer(server, durability.isSynced());
        final List<String> command = testbed.installation().java(name, adapter, process.port());
        return new MeasuredSystem(title, List.of(process.handle()), testbed.startLoads(command, processes));
    }
}
