package io.fencegate.app.stat;

import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Serves the counters of the local servers to Prometheus. Each scrape maps and reads their files again.
 *
 * <p>One thread starts and closes it; scrapes run on the HTTP server's threads.
 */
final class MetricsServer implements AutoCloseable {
    private static final String PREFIX = "fencegate_";
    private static final Map<String, String> LABEL_BY_GROUP = Map.of("limits", "limit", "errorLog", "error");

    private final HTTPServer server;

    private MetricsServer(final HTTPServer server) {
        this.server = server;
    }

    /**
     * Starts serving {@code /metrics} and {@code /health}.
     *
     * @param address port 0 selects a free port
     * @throws IOException if the address cannot be bound
     */
    static MetricsServer start(final InetSocketAddress address, final HealthCheck check) throws IOException {
        final PrometheusRegistry registry = new PrometheusRegistry();
        registry.register((MultiCollector) () -> {
            final List<ServerStats> stats = check.read();
            return snapshots(stats, check.evaluate(stats));
        });
        return new MetricsServer(HTTPServer.builder()
                .inetAddress(address.getAddress())
                .port(address.getPort())
                .executorService(new EvictingExecutor())
                .registry(registry)
                .defaultHandler(new HealthHandler(check))
                .buildAndStart());
    }

    int port() {
        return server.getPort();
    }

    @Override
    public void close() {
        server.close();
    }

    private static MetricSnapshots snapshots(final List<ServerStats> stats, final List<ServerHealth> servers) {
        final Map<String, List<InfoDataPointSnapshot>> infos = new TreeMap<>();
        final Map<String, List<CounterDataPointSnapshot>> counters = new TreeMap<>();
        final Map<String, List<GaugeDataPointSnapshot>> gauges = new TreeMap<>();
        final Map<String, String> help = new TreeMap<>();
        for (final ServerStats role : stats) {
            final Labels labels = role.name().isEmpty() ? Labels.EMPTY : Labels.of("name", role.name());
            final String prefix = PREFIX + role.role() + "_";
            role.numbers((counter, member, value, isMonotonic) -> {
                final Labels point = member.isEmpty()
                        ? labels
                        : labels.merge(Labels.of(LABEL_BY_GROUP.getOrDefault(counter, "verdict"), member));
                final String name = prefix + snakeCase(counter);
                help.put(name, MetricHelp.of(role.role(), counter));
                if (isMonotonic) {
                    points(counters, name).add(new CounterDataPointSnapshot(value, point, null, 0));
                } else {
                    points(gauges, name).add(new GaugeDataPointSnapshot(value, point, null));
                }
            });
            Labels texts = labels;
            for (final Map.Entry<String, String> text : role.texts().entrySet()) {
                texts = texts.merge(Labels.of(snakeCase(text.getKey()), text.getValue()));
            }
            points(infos, PREFIX + role.role()).add(new InfoDataPointSnapshot(texts));
        }
        for (final ServerHealth server : servers) {
            final Labels labels = server.name().isEmpty() ? Labels.EMPTY : Labels.of("name", server.name());
            Map.of("up", server.isLive(), "ready", server.isReady()).forEach((gauge, isSet) -> {
                final String name = PREFIX + server.role() + "_" + gauge;
                help.put(name, MetricHelp.of(server.role(), gauge));
                points(gauges, name).add(new GaugeDataPointSnapshot(isSet ? 1 : 0, labels, null));
            });
        }
        MetricSnapshots.Builder snapshots = MetricSnapshots.builder();
        infos.forEach((name, points) ->
                snapshots.metricSnapshot(new InfoSnapshot(new MetricMetadata(name, MetricHelp.INFO), points)));
        counters.forEach((name, points) ->
                snapshots.metricSnapshot(new CounterSnapshot(new MetricMetadata(name, help.get(name)), points)));
        gauges.forEach((name, points) ->
                snapshots.metricSnapshot(new GaugeSnapshot(new MetricMetadata(name, help.get(name)), points)));
        return snapshots.build();
    }

    private static <T> List<T> points(final Map<String, List<T>> metrics, final String name) {
        return metrics.computeIfAbsent(name, ignored -> new ArrayList<>());
    }

    private static String snakeCase(final String counter) {
        return counter.replaceAll("([a-z])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
    }
}
