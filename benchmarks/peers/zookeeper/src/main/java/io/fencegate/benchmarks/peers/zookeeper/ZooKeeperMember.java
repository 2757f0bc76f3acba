package io.fencegate.benchmarks.peers.zookeeper;

import io.fencegate.benchmarks.peers.load.ServerLife;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** One member of a ZooKeeper ensemble on the loopback interface. By default it syncs its log before it acknowledges. */
public final class ZooKeeperMember {
    /** From a member's first port to its port for TLS. */
    static final int TLS_OFFSET = 3;

    private ZooKeeperMember() {}

    /**
     * Serves until the input ends.
     *
     * @param args the member's index, its directory, and each member's first port, separated by commas; a member has
     *     three ports in a row, for clients, the quorum and elections. A further argument is a PEM file with a key and
     *     its certificate, for TLS on a fourth port.
     * @throws Exception if it does not start
     */
    public static void main(final String[] args) throws Exception {
        ServerLife.endWithInput();
        System.setProperty("zookeeper.admin.enableServer", "false");
        final int member = Integer.parseInt(args[0]);
        final Path data = Files.createDirectories(Path.of(args[1], "data"));
        final String[] ports = args[2].split(",");
        Files.writeString(data.resolve("myid"), Integer.toString(member + 1));
        final List<String> lines = new ArrayList<>(List.of(
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "dataDir=" + data,
                "clientPort=" + ports[member],
                "clientPortAddress=127.0.0.1",
                // All clients come from one address.
                "maxClientCnxns=0"));
        if (args.length > 3) {
            lines.addAll(List.of(
                    "secureClientPort=" + (Integer.parseInt(ports[member]) + TLS_OFFSET),
                    "secureClientPortAddress=127.0.0.1",
                    "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
                    "ssl.keyStore.location=" + args[3],
                    "ssl.trustStore.location=" + args[3],
                    "ssl.clientAuth=none"));
        }
        for (int i = 0; i < ports.length; i++) {
            final int port = Integer.parseInt(ports[i]);
            lines.add("server." + (i + 1) + "=127.0.0.1:" + (port + 1) + ":" + (port + 2));
        }
        QuorumPeerMain.main(new String[] {
            Files.write(Path.of(args[1], "zoo.cfg"), lines).toString()
        });
    }
}
