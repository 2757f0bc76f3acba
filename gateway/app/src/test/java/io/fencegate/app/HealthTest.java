package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.Prometheus;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Health checks, alert rules and logs, with servers in processes of their own. */
@Tag("system")
@Timeout(240)
class HealthTest {
    private static final Path ROOT = Path.of(System.getProperty("root.directory"));
    private static final Path RULES = ROOT.resolve("docs/alerts/fencegate.rules.yml");

    private static final String FENCED_ALERT = "ALERTS{alertname=\"FencegateHolderFenced\",alertstate=\"firing\"}";

    /** A single gateway does not have these. */
    private static final List<String> MEMBER_METRICS =
            List.of("fencegate_gateway_members", "fencegate_gateway_members_heard");

    /** Only a node or member that syncs its Raft log has these. */
    private static final List<String> SYNCED_METRICS = List.of(
            "fencegate_gateway_position_committed",
            "fencegate_gateway_sync_ns",
            "fencegate_gateway_commit_ns",
            "fencegate_gateway_commit_pending_ns",
            "fencegate_sequencer_sync_ns",
            "fencegate_sequencer_commit_ns",
            "fencegate_sequencer_commit_pending_ns");

    @TempDir
    private Path directory;

    private String port;

    @Test
    void aKilledOrPausedGatewayFailsItsChecksWhileItsDriverPasses() throws Exception {
        try (Spawned stat = serveMetrics();
                Spawned driver = start("driver");
                Spawned gateway = start("gateway", "--floor", "0")) {
            assertEquals(200, get("/health").statusCode(), gateway.err() + stat.err());
            assertEquals(List.of("driver 0 READY", "gateway 0/0 READY"), states(run("status", "--local")));
            assertEquals(404, get("/healthz").statusCode());
            assertEquals(503, get("/health/ready/sequencer").statusCode());

            gateway.signal("STOP");
            try {
                Await.slowlyUntil(() -> run("status", "--local").exitCode() == 3, () -> "a paused gateway stays ready");
            } finally {
                gateway.signal("CONT");
            }
            Await.slowlyUntil(() -> run("status", "--local").exitCode() == 0, () -> "a resumed gateway stays gone");
            gateway.kill();
            gateway.awaitExit();

            assertEquals(503, get("/health").statusCode());
            assertEquals(503, get("/health/live/gateway").statusCode());
            assertEquals(200, get("/health/ready/driver").statusCode(), driver.err());
            assertEquals(List.of("driver 0 READY", "gateway 0/0 GONE"), states(run("status", "--local")));
            assertEquals(0, run("status", "--local", "driver").exitCode());
            assertTrue(run("stat", "gateway").out().contains("GONE"));
            assertTrue(get("/metrics").body().contains("fencegate_gateway_up 0.0"));
        }
    }

    @Test
    void everyMetricOfTheRulesExistsAndEveryEventIsLogged() throws Exception {
        try (Spawned stat = serveMetrics();
                Spawned up = start("up", "--nodes=1", "--set=log.format=json", "--set=proxy.listen=127.0.0.1:0")) {
            final String ticket = run("acquire", "orders", "--ttl", "5m").out().strip();
            assertEquals(0, run("revoke", "orders").exitCode());
            assertEquals(1, run("write", "orders", "--ticket", ticket).exitCode());
            final String metrics = get("/metrics").body();
            for (final String metric : matches("(fencegate_\\w+)", Files.readString(RULES))) {
                assertTrue(
                        MEMBER_METRICS.contains(metric)
                                || SYNCED_METRICS.contains(metric)
                                || metrics.contains("# TYPE " + metric + " "),
                        metric + stat.err());
            }
            up.terminate();
            assertEquals(0, up.awaitExit());

            for (final String event : List.of(
                    "role=LEADER",
                    "{\"role\":\"LEADER\"}",
                    "{\"journalId\":\"",
                    "{\"resource\":\"orders\",\"revokedToken\":1,",
                    "{\"verdict\":\"STALE_TOKEN\",\"resource\":\"orders\",",
                    "\"tls\":false",
                    "gateway started",
                    "revoked a lease: resource=orders",
                    "refused a request: verdict=STALE_TOKEN resource=orders",
                    "up is stopping",
                    "up has stopped")) {
                assertTrue(up.err().contains(event), event + "\n" + up.err());
            }
            assertTrue(
                    up.err()
                            .lines()
                            .allMatch(
                                    line -> line.matches(
                                            "\\{\"time\":\"[-\\d]+T[:.\\d]+Z\",\"level\":\"[A-Z]+\",\"message\":\".*\",\"fields\":\\{.*}}")),
                    up.err());
            assertEquals(
                    "driver GONE\ngateway GONE\nproxy node0 GONE\nsequencer node0 GONE\n",
                    get("/health").body());
        }
    }

    @Test
    @Tag("full")
    void membersReportTheSizeOfTheirClusterAndTheirLatency() throws Exception {
        try (Spawned stat = serveMetrics();
                Spawned up = start("up", "--nodes=1", "--gateways=3", "--set=sequencer.durability=disk")) {
            for (final String metric : SYNCED_METRICS) {
                Await.slowlyUntil(() -> get("/metrics").body().contains("# TYPE " + metric + " "), () -> metric);
            }
            final String ticket = run("acquire", "orders", "--ttl", "5m").out().strip();
            Await.slowlyUntil(
                    () -> run("write", "orders", "--ticket", ticket).exitCode() == 0
                            && matches(
                                                    "(fencegate_gateway_(?:sync|commit)_ns\\S+) [1-9]",
                                                    get("/metrics").body())
                                            .size()
                                    == 6,
                    () -> "a member has measured no sync or no commit");
            for (final String metric : MEMBER_METRICS) {
                Await.slowlyUntil(() -> get("/metrics").body().contains(metric + "{name=\"node0\"} 3.0"), () -> metric);
            }
            assertTrue(
                    get("/metrics").body().contains("fencegate_sequencer_members{name=\"node0\"} 1.0"),
                    up.err() + stat.err());
        }
    }

    @Test
    void partitionsAreCheckedAndCountedTogether() throws Exception {
        try (Spawned up = start("up", "--nodes", "1", "--partitions", "2")) {
            assertEquals(
                    List.of("gateway 0/0 READY", "gateway 1/0 READY"),
                    states(run("status", "--local", "gateway")),
                    up.err());
            assertEquals(0, run("status", "--local").exitCode());
            assertTrue(
                    up.err().lines().allMatch(line -> line.matches("[-\\d]+T[:.\\d]+Z [A-Z]+ fencegate: .*")),
                    up.err());
        }
    }

    @Test
    @Tag("full")
    void prometheusFiresAnAlertWhenAHolderIsFenced() throws Exception {
        assumeTrue(Files.isExecutable(Prometheus.PROGRAM), "SKIPPED: there is no Prometheus on this machine");
        try (Spawned up = start("up", "--nodes", "1");
                Spawned stat = serveMetrics();
                Prometheus prometheus = Prometheus.start(directory.resolve("prometheus"), RULES, port)) {
            final String ticket = run("acquire", "orders", "--ttl", "5m").out().strip();
            assertEquals(0, run("revoke", "orders").exitCode(), up.err());
            prometheus.await("fencegate_gateway_answers_total{verdict=\"STALE_TOKEN\"} == 0");
            assertFalse(prometheus.has(FENCED_ALERT), stat.err());

            assertEquals(1, run("write", "orders", "--ticket", ticket).exitCode());

            prometheus.await(FENCED_ALERT);
        }
    }

    @Test
    void everyAlertIsTestedAndExplained() throws Exception {
        final Path tests = RULES.resolveSibling("fencegate.test.yml");
        final String page = Files.readString(ROOT.resolve("docs/operate/troubleshooting.md"));
        for (final String alert : matches("alert: (\\w+)", Files.readString(RULES))) {
            assertTrue(page.contains("| `" + alert + "` |"), alert);
            assertTrue(Files.readString(tests).contains("alertname=\"" + alert + "\""), alert);
        }
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/promtool")), "SKIPPED: there is no promtool on this machine");
        final Process promtool = new ProcessBuilder("/usr/bin/promtool", "test", "rules", tests.toString())
                .redirectErrorStream(true)
                .start();
        final String printed = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, promtool.waitFor(), printed);
    }

    private static List<String> states(final InProcess status) {
        return matches("(?m)^([a-z]+ \\S+ [A-Z]+)", status.out().replaceAll(" +", " "));
    }

    private Spawned serveMetrics() throws IOException {
        final Spawned stat = Spawned.start(directory, withDirectory("stat", "--metrics", "127.0.0.1:0"));
        stat.awaitErr("/metrics");
        port = matches(":(\\d+)/metrics", stat.err()).get(0);
        return stat;
    }

    private Spawned start(final String... args) throws IOException {
        final Spawned server = Spawned.start(directory, withDirectory(args));
        final String line = server.line();
        assertTrue(line != null && line.startsWith("READY"), server.err());
        return server;
    }

    private InProcess run(final String... args) {
        return InProcess.run(withDirectory(args));
    }

    private String[] withDirectory(final String... args) {
        return Stream.concat(
                        Stream.of(args),
                        Stream.of("--dir", directory.resolve("system").toString(), "--set", "gateway.warmup=0"))
                .toArray(String[]::new);
    }

    private HttpResponse<String> get(final String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static List<String> matches(final String regex, final String text) {
        final List<String> found = Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertTrue(!found.isEmpty(), regex);
        return found;
    }
}
