package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.PortFinder;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts, each with a sequencer node and a gateway member, whose names are in a hosts file that changes. */
@Tag("full")
@Timeout(900)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class MovedServersTest {
    private final Map<String, String> variables = new HashMap<>();
    private final Map<Integer, String> addresses = new TreeMap<>();
    private final Map<Integer, List<Spawned>> hosts = new HashMap<>();
    private final List<Spawned> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void configure() throws IOException {
        final int port = PortFinder.inARow("localhost", 11);
        variables.put("FENCEGATE_SEQUENCER_MEMBERS", list(i -> "host-" + i + ".test:" + port));
        variables.put("FENCEGATE_GATEWAY_MEMBERS", list(i -> "host-" + i + ".test:" + (port + 5)));
        variables.put("FENCEGATE_CLIENT_SEQUENCER_ENDPOINTS", list(i -> i + "=host-" + i + ".test:" + port));
        variables.put(
                "FENCEGATE_CLIENT_GATEWAY_CHANNEL",
                list(i -> "aeron:udp?endpoint=host-%d.test:%d|control=host-%1$d.test:%d"
                        .formatted(i, port + 5, port + 6)));
        variables.put("FENCEGATE_JOURNAL_DURABILITY", "replicated");
        variables.put("FENCEGATE_JOURNAL_SEGMENT_LENGTH", "1m");
        variables.put("FENCEGATE_GATEWAY_WARMUP", "0");
        variables.put("FENCEGATE_CLUSTER_LEADER_TIMEOUT", "3s");
        variables.put(
                "FENCEGATE_MEMORY_DIRECTORY",
                Files.createDirectory(directory.resolve("memory")).toString());
        writeHostsFile();
    }

    @AfterEach
    void stop() {
        processes.forEach(Spawned::kill);
        CloseHelper.closeAll(processes);
    }

    @Test
    void aServerThatWaitsForItsOwnNameSaysSoAndStopsOnRequest() throws Exception {
        addresses.put(0, "192.0.2.1");
        writeHostsFile();
        variables.put("FENCEGATE_JORNAL_DIRECTORY", "x");
        for (final Spawned server : startHost(0)) {
            server.awaitErr("host=host-0.test resolves to 192.0.2.1, which is not on this host");
            server.terminate();

            assertEquals(0, server.awaitExit(), server.err());
            assertTrue(server.err().contains("did you mean FENCEGATE_JOURNAL_DIRECTORY?"), server.err());
        }
    }

    @Test
    void bothClustersAndAProxyOutliveEveryAddress() throws Exception {
        final String ready = awaitReady(start("proxy", "proxy", "--listen=127.0.0.1:0"));
        final int proxy = Integer.parseInt(ready.substring(ready.lastIndexOf(':') + 1));
        startHost(0, "--floor=0").forEach(server -> server.awaitErr("own name: host=host-0.test does not resolve"));
        move(0, "127.0.1.10");
        move(1, "127.0.1.11");
        startHost(1);
        hosts.get(0).forEach(server -> server.awaitErr("keeps trying: host=host-2.test"));
        move(2, "127.0.1.12");
        startHost(2);
        awaitHosts(0, 1, 2);
        write(proxy, "first");

        // Host 1 starts without ever having had an address for host 2, and is needed for a majority.
        remove(2);
        remove(1);
        move(1, "127.0.1.21");
        startHost(1);
        awaitHosts(1);
        write(proxy, "without-2");

        IoUtil.delete(directory.resolve("host-2").toFile(), false);
        move(2, "127.0.1.22");
        startHost(2);
        awaitHosts(2);
        remove(0);
        write(proxy, "without-0");

        try (ProxyTest.Connection connection = new ProxyTest.Connection(proxy)) {
            for (final String name : List.of("first", "without-2")) {
                Await.slowlyUntil(() -> connection.call("FG.GET", name).contains(name), this::logs);
            }
        }
        assertFalse(logs().contains("unresolved - endpoint"), this::logs);
    }

    private void write(final int proxy, final String name) {
        Await.slowlyUntil(
                () -> {
                    try (ProxyTest.Connection connection = new ProxyTest.Connection(proxy)) {
                        final List<String> grant = connection.call("FG.ACQUIRE", name, "5000");
                        return grant.size() == 3
                                && connection
                                        .call("FG.APPEND", grant.get(0), "*", name)
                                        .get(0)
                                        .startsWith(":");
                    }
                },
                () -> "cannot write " + name + ": " + logs());
    }

    private List<Spawned> startHost(final int host, final String... gatewayArgs) throws IOException {
        final List<String> gateway = new ArrayList<>(List.of("gateway", "--node=hostname"));
        gateway.addAll(List.of(gatewayArgs));
        hosts.put(
                host,
                List.of(
                        start("host-" + host, "sequencer", "--node=hostname"),
                        start("host-" + host, gateway.toArray(String[]::new))));
        return hosts.get(host);
    }

    private Spawned start(final String host, final String... args) throws IOException {
        final List<String> all = new ArrayList<>(List.of(args));
        all.add("--dir=" + directory.resolve(host));
        variables.put("HOSTNAME", host);
        final Spawned process = Spawned.startUnder(
                List.of(),
                FencegateJvm.command("-Djdk.net.hosts.file=" + directory.resolve("hosts")),
                directory,
                variables,
                all.toArray(String[]::new));
        processes.add(process);
        return process;
    }

    private void awaitHosts(final int... ids) throws IOException {
        for (final int host : ids) {
            for (final Spawned server : hosts.get(host)) {
                awaitReady(server);
            }
        }
    }

    private String awaitReady(final Spawned server) throws IOException {
        final String line = String.valueOf(server.line());
        assertTrue(line.startsWith("READY"), this::logs);
        return line;
    }

    private void remove(final int host) throws IOException {
        hosts.get(host).forEach(Spawned::kill);
        CloseHelper.closeAll(hosts.remove(host));
        addresses.remove(host);
        writeHostsFile();
    }

    private void move(final int host, final String address) throws IOException {
        addresses.put(host, address);
        writeHostsFile();
    }

    private void writeHostsFile() throws IOException {
        final List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        addresses.forEach((host, address) -> lines.add(address + " host-" + host + ".test"));
        Files.move(
                Files.write(directory.resolve("next"), lines),
                directory.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private String logs() {
        final StringBuilder logs = new StringBuilder();
        for (final Spawned process : processes) {
            try {
                logs.append("\n--- pid=").append(process.pid()).append('\n').append(process.err());
            } catch (final IOException unreadable) {
                logs.append(unreadable);
            }
        }
        return logs.toString();
    }

    private static String list(final IntFunction<String> entry) {
        return IntStream.range(0, 3).mapToObj(entry).collect(Collectors.joining(","));
    }
}
