package io.fencegate.app.stat;

import com.sun.net.httpserver.HttpServer;
import io.fencegate.core.metrics.TimeMetric;
import io.prometheus.metrics.exporter.common.PrometheusScrapeHandler;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Serves the counters of the local servers to Prometheus. Each scrape maps and reads their files again.
 *
 * <p>One thread starts and closes it; scrapes run on the HTTP server's threads.
 */
final class MetricsServer implements AutoCloseable {
    private static final String PREFIX = "fencegate_";
    private static final Map<String, String> LABEL_BY_GROUP =
            Map.of("limits", "limit", "errorLog", "error", "backupTimeSeconds", "partition");
    private static final double MICROS_PER_SECOND = 1e6;

    private final HttpServer server;
    private final ExecutorService executor;

    private MetricsServer(final HttpServer server, final ExecutorService executor) {
        this.server = server;
        this.executor = executor;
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
        final PrometheusScrapeHandler scrapes = new PrometheusScrapeHandler(registry);
        final HttpServer server = HttpServer.create(address, 0);
        final ExecutorService executor = new EvictingExecutor();
        server.setExecutor(executor);
        server.createContext("/", new HealthHandler(check));
        server.createContext("/metrics", exchange -> scrapes.handleRequest(new TextExchange(exchange)));
        // The server's own thread is a daemon only if the one that starts it is.
        CompletableFuture.runAsync(server::start, executor).join();
        return new MetricsServer(server, executor);
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdown();
    }

    private static MetricSnapshots snapshots(final List<ServerStats> stats, final List<ServerHealth> servers) {
        final Map<String, List<InfoDataPointSnapshot>> infos = new TreeMap<>();
        final Map<String, List<CounterDataPointSnapshot>> counters = new TreeMap<>();
        final Map<String, List<GaugeDataPointSnapshot>> gauges = new TreeMap<>();
        final Map<String, String> help = new TreeMap<>();
        for (final ServerStats role : stats) {
            final Labels labels = labelsOf(role.name());
            role.numbers((counter, member, value, isMonotonic) -> {
                final Labels point = member.isEmpty() ? labels : labels.merge(Labels.of(labelOf(counter), member));
                final String name = nameOf(role.role(), counter);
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
            final Labels labels = labelsOf(server.name());
            Map.of("up", server.isLive(), "ready", server.isReady()).forEach((gauge, isSet) -> {
                final String name = nameOf(server.role(), gauge);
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
        histograms(stats).forEach(snapshots::metricSnapshot);
        return snapshots.build();
    }

    private static List<HistogramSnapshot> histograms(final List<ServerStats> stats) {
        final Map<String, List<HistogramDataPointSnapshot>> histograms = new TreeMap<>();
        final Map<String, String> help = new TreeMap<>();
        for (final ServerStats role : stats) {
            role.histograms().forEach((metric, slots) -> {
                final String name = nameOf(role.role(), metric);
                help.put(name, MetricHelp.of(metric));
                points(histograms, name).add(histogramPoint(metric, slots, labelsOf(role.name())));
            });
        }
        return histograms.entrySet().stream()
                .map(named -> new HistogramSnapshot(
                        new MetricMetadata(named.getKey(), help.get(named.getKey())), named.getValue()))
                .toList();
    }

    private static HistogramDataPointSnapshot histogramPoint(
            final TimeMetric metric, final long[] slots, final Labels labels) {
        final ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        for (int bucket = 0; bucket < metric.bounds(); bucket++) {
            buckets.bucket(metric.boundUs(bucket) / MICROS_PER_SECOND, slots[bucket]);
        }
        buckets.bucket(Double.POSITIVE_INFINITY, slots[metric.bounds()]);
        return new HistogramDataPointSnapshot(
                buckets.build(), slots[metric.sumSlot()] / MICROS_PER_SECOND, labels, Exemplars.EMPTY, 0);
    }

    /** Returns the name of a counter's metric, without the suffix of its type. */
    static String nameOf(final String role, final String counter) {
        return PREFIX + role + "_" + snakeCase(counter);
    }

    static String nameOf(final String role, final TimeMetric metric) {
        return nameOf(role, metric.title() + "Seconds");
    }

    /** Returns the label that distinguishes the members of a group. */
    static String labelOf(final String group) {
        return LABEL_BY_GROUP.getOrDefault(group, "verdict");
    }

    private static Labels labelsOf(final String server) {
        return server.isEmpty() ? Labels.EMPTY : Labels.of("name", server);
    }

    private static <T> List<T> points(final Map<String, List<T>> metrics, final String name) {
        return metrics.computeIfAbsent(name, ignored -> new ArrayList<>());
    }

    private static String snakeCase(final String counter) {
        return counter.replaceAll("([a-z])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
    }
}
