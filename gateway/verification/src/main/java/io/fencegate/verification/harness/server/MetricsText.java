package io.fencegate.verification.harness.server;

import java.util.List;

/** Reads Prometheus' text format, in which a server answers at {@code /metrics}. Stateless. */
public final class MetricsText {
    /** The metric for the position of a gateway's last journal record. */
    public static final String JOURNAL_POSITION = "fencegate_gateway_journal_position";

    private MetricsText() {}

    /** Returns a metric's value, or -1. */
    public static long value(final List<String> lines, final String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .findFirst()
                .orElse(-1);
    }
}
