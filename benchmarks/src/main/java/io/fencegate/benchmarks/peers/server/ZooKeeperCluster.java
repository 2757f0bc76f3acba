package io.fencegate.benchmarks.peers.server;

import io.fencegate.benchmarks.run.Scratch;
import java.io.IOException;

/**
 * A ZooKeeper ensemble with its defaults.
 *
 * @param libraries where its class path is looked for
 */
public record ZooKeeperCluster(Libraries libraries) implements PeerCluster {
    private static final String PEER = "zookeeper";
    private static final String MAIN = "io.fencegate.benchmarks.peers.zookeeper.ZooKeeperMember";
    private static final int PORTS = 3;

    @Override
    public String missing() {
        return new JavaServer(libraries, PEER, MAIN).missing();
    }

    @Override
    public ServerGroup start(final Scratch scratch) throws IOException {
        return ServerGroup.start(
                scratch.directory(),
                PORTS,
                (member, directory, ports) -> Programs.java(
                        libraries.classPathOf(PEER),
                        MAIN,
                        Integer.toString(member),
                        directory.toString(),
                        ServerGroup.join(ports)),
                ServerProcess::takesConnections);
    }
}
