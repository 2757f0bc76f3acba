package io.fencegate.app.stat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Prometheus is served of the roles that run. */
@Tag("system")
@Timeout(60)
class MetricsServerTest {
    private static final String PROTOBUF =
            "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited";

    private final ServerStats gateway = new ServerStats("gateway", "");
    private final ServerStats node = new ServerStats("sequencer", "node2");

    @Test
    void aScrapeReadsEveryNumberAndStateOfWhatRunsThen() throws IOException, InterruptedException {
        gateway.put("state", "SERVING");
        gateway.put("journalPosition", 7L);
        gateway.put("answers", "STALE_TOKEN", 3);
        gateway.markMonotonic("answers");
        node.put("limits", "leases", 100);
        node.put("keys", List.of("0a", "0b"));
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (MetricsServer server =
                MetricsServer.start(address, new HealthCheck(() -> List.of(gateway, node), List::of, null))) {
            final List<String> first = scrape(server);
            gateway.put("answers", "STALE_TOKEN", 4);
            final List<String> second = scrape(server);

            assertContains("fencegate_gateway_info{state=\"SERVING\"} 1", first);
            assertContains("# TYPE fencegate_gateway_journal_position gauge", first);
            assertContains("# HELP fencegate_gateway_journal_position Position of the last journal record.", first);
            assertContains("# HELP fencegate_gateway_answers_total Responses, by verdict.", first);
            assertContains("# HELP fencegate_sequencer_limits Current value of each limit.", first);
            assertContains("fencegate_gateway_journal_position 7.0", first);
            assertContains("# TYPE fencegate_gateway_answers_total counter", first);
            assertContains("fencegate_gateway_answers_total{verdict=\"STALE_TOKEN\"} 3.0", first);
            assertContains("fencegate_gateway_answers_total{verdict=\"STALE_TOKEN\"} 4.0", second);
            assertContains("fencegate_sequencer_limits{limit=\"leases\",name=\"node2\"} 100.0", first);
            assertContains("fencegate_sequencer_info{keys=\"0a,0b\",name=\"node2\"} 1", first);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                PROTOBUF + ";q=0.7,text/plain;version=0.0.4;q=0.3 | text/plain",
                PROTOBUF + ";q=0.6,application/openmetrics-text;version=1.0.0;q=0.5 | application/openmetrics-text",
                "text/plain, " + PROTOBUF + " | text/plain",
                PROTOBUF + " | text/plain"
            })
    void aScraperThatAcceptsProtobufGetsText(final String accept, final String type) throws Exception {
        gateway.put("state", "SERVING");
        gateway.put("journalPosition", 7L);
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (MetricsServer server =
                MetricsServer.start(address, new HealthCheck(() -> List.of(gateway), List::of, null))) {
            final HttpResponse<String> response = request(server, "/metrics", accept);

            final String served = response.headers().firstValue("Content-Type").orElseThrow();
            assertTrue(served.startsWith(type), served);
            assertTrue(response.body().contains("fencegate_gateway_journal_position"), response.body());
        }
    }

    @Test
    void stalledClientsLoseTheirConnectionsAndAProbeIsAnswered() throws IOException, InterruptedException {
        gateway.put("state", "SERVING");
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        final List<SocketChannel> stalled = new ArrayList<>();
        try (MetricsServer server =
                MetricsServer.start(address, new HealthCheck(() -> List.of(gateway), List::of, null))) {
            for (int client = 0; client < 3 * EvictingExecutor.EXCHANGES_MAX; client++) {
                final SocketChannel socket =
                        SocketChannel.open(new InetSocketAddress(address.getAddress(), server.port()));
                stalled.add(socket);
                socket.write(StandardCharsets.US_ASCII.encode("GET /metrics HTTP/1.1\r\nHost: "));
                socket.configureBlocking(false);
            }
            Await.slowlyUntil(
                    () -> stalled.stream().filter(MetricsServerTest::isOpen).count() == EvictingExecutor.EXCHANGES_MAX,
                    () -> "the server keeps too many stalled connections");

            assertEquals(List.of("gateway READY"), get(server, "/health/ready"));
        } finally {
            CloseHelper.closeAll(stalled);
        }
    }

    private static boolean isOpen(final SocketChannel socket) {
        try {
            return socket.read(ByteBuffer.allocate(1)) >= 0;
        } catch (final IOException reset) {
            return false;
        }
    }

    private static void assertContains(final String line, final List<String> page) {
        assertTrue(page.contains(line), () -> line + " is not in " + String.join("\n", page));
    }

    private static List<String> scrape(final MetricsServer server) throws IOException, InterruptedException {
        return get(server, "/metrics");
    }

    private static List<String> get(final MetricsServer server, final String path)
            throws IOException, InterruptedException {
        return request(server, path, "*/*").body().lines().toList();
    }

    private static HttpResponse<String> request(final MetricsServer server, final String path, final String accept)
            throws IOException, InterruptedException {
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + server.port() + path))
                .header("Accept", accept)
                .timeout(Duration.ofSeconds(30))
                .build();
        final HttpResponse<String> response =
                HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response.body());
        return response;
    }
}
