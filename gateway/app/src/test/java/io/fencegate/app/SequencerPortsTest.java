package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.FirewalledNetwork.Command;
import io.fencegate.assembly.config.Settings;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes listen where {@code sequencer.members} says, and need no other port. */
@Tag("system")
@Timeout(300)
class SequencerPortsTest {
    /** The firewall also closes the status ports, at which a client would look for a gateway. */
    private static final String UDP_ONLY = "--url=fencegate://[::1]:9000,[::1]:9005,[::1]:9010?gateway=none";

    @TempDir
    private Path directory;

    @Test
    void upListensOnTheConfiguredMembers() throws Exception {
        final String member = "localhost:" + PortFinder.inARow("localhost", MemberAddress.PORTS);
        try (Spawned up =
                Spawned.start(directory, "up", "--dir", directory.toString(), "--set", "sequencer.members=" + member)) {
            assertTrue(String.valueOf(up.line()).contains("client.sequencer.endpoints=0=" + member + " "), up.err());
        }
    }

    @Test
    @Tag("full")
    void anIpv6NodeRejoinsAndIsReseededBehindAFirewall() throws Exception {
        Files.write(
                directory.resolve("config"),
                List.of(
                        "sequencer.members=[::1]:9000,[::1]:9005,[::1]:9010",
                        "client.sequencer.endpoints=0=[::1]:9000,1=[::1]:9005,2=[::1]:9010",
                        "client.sequencer.egress=aeron:udp?endpoint=[::1]:9015",
                        "client.timeout=60s",
                        Settings.MEMORY_DIRECTORY.name() + "=" + Files.createDirectory(directory.resolve("memory"))));
        try (FirewalledNetwork network = new FirewalledNetwork(directory, "9000-9015")) {
            startNodes(network, 0, 1, 2).forEach(Command::kill);
            // Node 2 misses a whole term, which only archive replication can supply.
            final List<Command> majority = startNodes(network, 0, 1);
            start(network, "acquire", "orders", "--ttl", "1h", UDP_ONLY).assertExit(0);
            majority.forEach(Command::kill);
            final Command first = startNodes(network, 0, 1, 2).get(0);
            first.kill();

            final Path segment = directory.resolve("sequencer/node0/archive/0-0.rec");
            try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
                file.seek(40);
                file.writeLong(-1);
            }
            final Command damaged = start(network, "sequencer", "--node", "0");
            damaged.assertExit(4);
            damaged.await("file=" + segment);

            Files.move(directory.resolve("sequencer/node0"), directory.resolve("damaged"));
            final Command reseeded = startNodes(network, 0).get(0);
            reseeded.await("has copied the log");
            reseeded.kill();
            startNodes(network, 0);
            start(network, "acquire", "orders", "--wait", "0s", UDP_ONLY).assertExit(1);
        }
    }

    private List<Command> startNodes(final FirewalledNetwork network, final int... ids) throws IOException {
        final List<Command> nodes = new ArrayList<>();
        for (final int id : ids) {
            nodes.add(start(network, "sequencer", "--node", Integer.toString(id)));
        }
        nodes.forEach(node -> node.await("READY role="));
        return nodes;
    }

    private Command start(final FirewalledNetwork network, final String... args) throws IOException {
        final List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of(
                "--dir",
                directory.toString(),
                "--config",
                directory.resolve("config").toString()));
        return network.start(all);
    }
}
