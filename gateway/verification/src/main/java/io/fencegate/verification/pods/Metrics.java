package io.fencegate.verification.pods;

import io.fencegate.verification.harness.server.MetricsText;
import io.fencegate.verification.pods.kubernetes.Pod;
import java.util.List;

/**
 * What a server reports at {@code /metrics}.
 *
 * @param lines in Prometheus' text format; none if the server did not respond
 */
record Metrics(List<String> lines) {
    static final String COMMITTED = "fencegate_sequencer_position_committed";
    static final String LOG_START = "fencegate_sequencer_position_log_start";
    static final String JOURNAL_POSITION = MetricsText.JOURNAL_POSITION;

    static Metrics of(final Pod pod) {
        return new Metrics(pod.get("metrics", "/metrics").lines().toList());
    }

    /** Returns the highest value among some pods, or -1. */
    static long highest(final List<Pod> pods, final String name) {
        return pods.stream().mapToLong(pod -> of(pod).value(name)).max().orElse(-1);
    }

    /** Returns a metric's value, or -1. */
    long value(final String name) {
        return MetricsText.value(lines, name);
    }

    /** Returns whether the pod leads the cluster of a role, which is sequencer or gateway. */
    boolean leads(final String role) {
        return lines.stream()
                .anyMatch(line -> line.startsWith("fencegate_" + role + "_info{") && line.contains("role=\"LEADER\""));
    }
}
