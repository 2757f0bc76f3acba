package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.FirewalledNetwork.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that advertise an address which no interface has, in a namespace that translates it to a local one. */
@Tag("system")
@Timeout(900)
class BindAddressTest {
    private static final String NAT = """
            ip link set lo up && ip address add 10.1.0.1/32 dev lo &&
            ip link add name one type veth peer name two && ip link set one up && ip link set two up &&
            ip route add $0 dev one src 10.1.0.1 && nft "add table ip test
            add chain ip test output { type nat hook output priority -100; }
            add rule ip test output ip daddr $0 dnat to 10.1.0.1" && echo ready && exec cat
            """;

    private static final String ADVERTISED = "10.99.0.1";
    private static final List<String> BOUND = List.of("10.1.0.1", "0.0.0.0", "::");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:9000", "a b", "[::1]:9000", "a|b"})
    void aValueThatIsNoHostIsRefused(final String value) {
        final InProcess refused =
                InProcess.run("up", "--print-config", "--dir=" + directory, "--set=bind.address=" + value);

        assertEquals(2, refused.exitCode());
        assertTrue(refused.err().contains("without a port"), refused.err());
    }

    @Test
    void upWarnsAboutTheServersThatIgnoreItAndItsPartitionsStayReachable() throws Exception {
        final String dir = "--dir=" + directory.resolve("system");
        try (Spawned up = Spawned.start(
                directory,
                "up",
                dir,
                "--nodes=1",
                "--set=gateway.partitions=2",
                "--set=gateway.warmup=0",
                "--set=bind.address=127.0.0.2")) {
            assertTrue(String.valueOf(up.line()).startsWith("READY"), up.err());

            final InProcess list = InProcess.run("list", dir, "--set=client.timeout=30s");

            assertEquals(0, list.exitCode(), list.err());
            up.awaitErr("ignoring bind.address for the sequencer's nodes");
            up.awaitErr("ignoring bind.address for the gateways");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sequencer | sequencer.members=127.0.0.1:9000 | sequencer --node=0 --set=bind.address=0.0.0.0
            sequencer | sequencer.members=10.1.0.1:9000  | up
            gateway   | gateway.udp.requests=10.1.0.1:9100 gateway.udp.answers=10.1.0.1:9101 | up --nodes=1
            gateway   | gateway.members=10.1.0.1:9100,@:9110,@:9120 journal.durability=replicated | gateway --node=0
            """)
    void noServerListensBeyondLoopbackWithoutLogins(final String role, final String settings, final String command)
            throws Exception {
        configure(settings.split(" "));
        try (FirewalledNetwork network = new FirewalledNetwork(directory, NAT, ADVERTISED)) {
            final Command refused = start(network, "host", (command + " --set=server.insecure=false").split(" "));

            refused.assertExit(2);
            refused.await("set " + role + ".credentials.file, or accept the risk with server.insecure=true");
        }
    }

    @Test
    @Tag("full")
    void aSingleGatewayServes() throws Exception {
        configure("sequencer.nodes=1", "gateway.udp.requests=@:9100", "gateway.udp.answers=@:9101");
        try (FirewalledNetwork network = new FirewalledNetwork(directory, NAT, ADVERTISED)) {
            final Command up = start(network, "up", "up", "--set=bind.address=0.0.0.0");
            up.await("READY role=");

            write(
                    network,
                    "--sequencer=" + up.output().replaceFirst("(?s).*client.sequencer.endpoints=(\\S+).*", "$1"),
                    "--gateway=aeron:udp?endpoint=" + ADVERTISED + ":9100|control=" + ADVERTISED + ":9101");
        }
    }

    @Test
    @Tag("full")
    void bothClustersServeAndReplaceALostDisk() throws Exception {
        configure(
                "sequencer.members=@:9000,@:9010,@:9020",
                "gateway.members=@:9100,@:9110,@:9120",
                "journal.durability=replicated",
                "cluster.leader.timeout=3s");
        final String url =
                "--url=fencegate://@:9000,@:9010,@:9020?gateway=@:9100,@:9110,@:9120".replace("@", ADVERTISED);
        try (FirewalledNetwork network = new FirewalledNetwork(directory, NAT, ADVERTISED)) {
            final Command unbound = start(network, "host0", "sequencer", "--node=0");
            unbound.assertExit(2);
            unbound.await("cannot bind a sequencer port");
            final List<List<Command>> hosts = List.of(host(network, 0), host(network, 1), host(network, 2));
            hosts.forEach(BindAddressTest::awaitReady);
            write(network, url);

            hosts.get(2).forEach(Command::kill);
            IoUtil.delete(directory.resolve("host2").toFile(), false);
            awaitReady(host(network, 2));
            hosts.get(0).forEach(Command::kill);

            write(network, url);
        }
    }

    private void configure(final String... settings) throws IOException {
        final List<String> lines = new ArrayList<>(List.of(settings));
        lines.replaceAll(line -> line.replace("@", ADVERTISED));
        lines.addAll(List.of(
                "memory.directory=" + Files.createDirectory(directory.resolve("memory")),
                "journal.segment.length=1m",
                "gateway.warmup=0",
                "server.insecure=true",
                "client.timeout=60s"));
        Files.write(directory.resolve("config"), lines);
    }

    private List<Command> host(final FirewalledNetwork network, final int node) throws IOException {
        final String bind = "--set=bind.address=" + BOUND.get(node);
        return List.of(
                start(network, "host" + node, "sequencer", "--node=" + node, bind),
                start(network, "host" + node, "gateway", "--node=" + node, bind, "--floor=0"));
    }

    private static void awaitReady(final List<Command> servers) {
        servers.forEach(server -> server.await("READY role="));
    }

    private void write(final FirewalledNetwork network, final String... servers) throws Exception {
        final List<String> acquire = new ArrayList<>(List.of("acquire", "r" + System.nanoTime(), "--ttl=10m"));
        acquire.addAll(List.of(servers));
        final Command acquired = start(network, "client", acquire.toArray(String[]::new));
        acquired.assertExit(0);
        final String ticket = acquired.output()
                .lines()
                .filter(line -> !line.contains(" "))
                .findFirst()
                .orElseThrow();
        final List<String> write = new ArrayList<>(
                List.of("write", acquire.get(1), "--ticket=" + ticket, "--file=" + directory.resolve("config")));
        write.addAll(List.of(servers));
        start(network, "client", write.toArray(String[]::new)).assertExit(0);
    }

    private Command start(final FirewalledNetwork network, final String host, final String... args) throws IOException {
        final List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--dir=" + directory.resolve(host), "--config=" + directory.resolve("config")));
        return network.start(all);
    }
}
