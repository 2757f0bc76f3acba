package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.replica.MemberConfig;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code metrics.listen}, with servers in processes of their own that share one data directory. */
@Tag("system")
@Timeout(240)
class MetricsListenTest {
    private static final Pattern PORT = Pattern.compile("metrics\\.listen=127\\.0\\.0\\.1:(\\d+)");

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @Test
    void eachProcessReportsOnlyItsOwnServers() throws Exception {
        try (Spawned driver = ready(start("driver"));
                Spawned gateway = ready(start("gateway", "--floor=0"));
                Spawned node = start("sequencer", "--node=1", members("sequencer", MemberAddress.PORTS))) {
            await(node, "/health/ready", "503 sequencer node1 WAITING");
            assertEquals("200 sequencer node1 WAITING", get(node, "/health/live"));
            assertEquals("200 driver READY", get(driver, "/health/ready"));
            assertEquals("200 gateway READY", get(gateway, "/health/ready"));

            final String metrics = get(gateway, "/metrics");
            assertTrue(metrics.contains("fencegate_gateway_journal_position "), metrics);
            assertFalse(metrics.contains("fencegate_driver") || metrics.contains("fencegate_sequencer"), metrics);
        }
    }

    @Test
    void aBusyPortIsReportedBeforeAnythingIsCreated() throws Exception {
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final String setting = "metrics.listen=127.0.0.1:" + busy.getLocalPort();
            try (Spawned up = Spawned.start(directory, "up", "--dir=" + directory.resolve("new"), "--set", setting)) {
                assertEquals(2, up.awaitExit());
                assertTrue(up.err().contains(setting + " reason=Address already in use"), up.err());
                assertFalse(Files.exists(directory.resolve("new")));
            }
        }
    }

    @Test
    @Tag("full")
    void aMemberIsReadyOnlyInAQuorum() throws Exception {
        final String members = members("gateway", MemberConfig.PORTS);
        try (Spawned first = member(0, members)) {
            await(first, "/health/live", "200 gateway node0 WAITING");
            assertEquals("503 gateway node0 WAITING", get(first, "/health/ready"));
            try (Spawned second = member(1, members);
                    Spawned third = member(2, members)) {
                await(ready(first), "/health/ready", "200 gateway node0 READY");
                await(ready(second), "/health/ready", "200 gateway node1 READY");
                await(ready(third), "/health/ready", "200 gateway node2 READY");
            }
            await(first, "/health/ready", "503 gateway node0 JOINING");
            assertEquals("200 gateway node0 JOINING", get(first, "/health/live"));
        }
    }

    @Test
    @Tag("full")
    void upReportsItsOwnProxyAndNotTheOneBesideIt() throws Exception {
        try (Spawned proxy = start("proxy", "--listen=127.0.0.1:0")) {
            await(proxy, "/health/ready", "503 proxy node0 STARTING");
            try (Spawned up = ready(start("up", "--nodes=1", "--set=proxy.listen=127.0.0.1:0"))) {
                await(up, "/health", "200 driver READY\ngateway READY\nproxy node1 READY\nsequencer node0 READY");
                await(proxy, "/health/ready", "200 proxy node0 READY");
            }
        }
    }

    private static String members(final String role, final int ports) {
        final int first = PortFinder.inARow("localhost", 3 * ports);
        return IntStream.range(0, 3)
                .mapToObj(node -> "localhost:" + (first + node * ports))
                .collect(Collectors.joining(",", "--set=" + role + ".members=", ""));
    }

    private Spawned member(final int node, final String members) throws IOException {
        return start("gateway", "--node=" + node, "--floor=0", members, "--set=journal.durability=replicated");
    }

    private Spawned start(final String... args) throws IOException {
        final Stream<String> common = Stream.of(
                "--dir=" + directory.resolve("system"), "--set=gateway.warmup=0", "--set=metrics.listen=127.0.0.1:0");
        return Spawned.start(directory, Stream.concat(Stream.of(args), common).toArray(String[]::new));
    }

    private static Spawned ready(final Spawned server) throws IOException {
        final String line = server.line();
        assertTrue(line != null && line.endsWith(" metrics.listen=127.0.0.1:" + port(server)), line + server.err());
        return server;
    }

    private static String port(final Spawned server) throws IOException {
        server.awaitErr("serving health and metrics");
        final Matcher port = PORT.matcher(server.err());
        assertTrue(port.find(), server.err());
        return port.group(1);
    }

    private void await(final Spawned server, final String path, final String expected) {
        final String[] last = {""};
        Await.slowlyUntil(
                () -> {
                    last[0] = get(server, path);
                    return last[0].equals(expected);
                },
                () -> path + " gives " + last[0] + " instead of " + expected);
    }

    /** Returns the status and the body. */
    private String get(final Spawned server, final String path) throws IOException, InterruptedException {
        final URI uri = URI.create("http://127.0.0.1:" + port(server) + path);
        final HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().strip();
    }
}
