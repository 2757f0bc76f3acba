package io.fencegate.app.stat;

import io.fencegate.core.metrics.TimeMetric;
import io.fencegate.storage.eventloop.GatewayCounter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the list of metrics as Markdown. {@code MonitoringTest} compares it with what a cluster exports. */
public final class MetricsReference {
    private static final Map<String, String> HEADINGS = Map.of(
            "gateway", "Gateway metrics",
            "sequencer", "Sequencer metrics",
            "proxy", "Proxy metrics",
            "driver", "Media driver metrics");

    private static final Set<String> GROUPS = Set.of("errorLog", "backupTimeSeconds", "refusals", "limits");

    private MetricsReference() {}

    public static String render() {
        return Stream.of("gateway", "sequencer", "proxy", "driver")
                .map(MetricsReference::section)
                .collect(Collectors.joining("\n"));
    }

    private static String section(final String role) {
        final List<String> rows = new ArrayList<>();
        rows.add(row(MetricsServer.nameOf(role, "info"), "gauge", "", MetricHelp.INFO));
        MetricHelp.of(role).forEach((counter, help) -> {
            final String name = MetricsServer.nameOf(role, counter);
            final String label = isGroup(role, counter) ? "`" + MetricsServer.labelOf(counter) + "`" : "";
            rows.add(
                    isMonotonic(role, counter)
                            ? row(name + "_total", "counter", label, help)
                            : row(name, "gauge", label, help));
        });
        for (final TimeMetric metric : HistogramCounters.of(role)) {
            rows.add(row(MetricsServer.nameOf(role, metric), "histogram", "`le`", MetricHelp.of(metric)));
        }
        Collections.sort(rows);
        return "## " + HEADINGS.get(role) + "\n| Metric | Type | Label | Meaning |\n|---|---|---|---|\n"
                + String.join("", rows);
    }

    private static String row(final String name, final String type, final String label, final String help) {
        return "| `%s` | %s | %s | %s |\n".formatted(name, type, label, help);
    }

    private static boolean isGroup(final String role, final String counter) {
        return GROUPS.contains(counter)
                || role.equals("gateway")
                        && isGatewayCounter(counter, found -> !found.verdicts().isEmpty());
    }

    private static boolean isMonotonic(final String role, final String counter) {
        return counter.equals("errorLog")
                || switch (role) {
                    case "gateway" ->
                        RaftCounters.MONOTONIC.contains(counter) || isGatewayCounter(counter, GatewayCounter::isRising);
                    case "sequencer" ->
                        NodeCounters.MONOTONIC.contains(counter) || RaftCounters.MONOTONIC.contains(counter);
                    default -> ProxyStats.isMonotonic(counter);
                };
    }

    private static boolean isGatewayCounter(final String title, final Predicate<GatewayCounter> kind) {
        return Stream.of(GatewayCounter.values())
                .filter(kind)
                .anyMatch(counter -> counter.title().equals(title));
    }
}
