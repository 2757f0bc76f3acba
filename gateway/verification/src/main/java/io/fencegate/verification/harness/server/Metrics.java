package io.fencegate.verification.harness.server;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What a server reports at {@code /metrics}. A value that it does not report is -1.
 *
 * @param text in Prometheus' text format; empty if the server did not respond
 */
public record Metrics(String text) {
    private static final int TIMEOUT_MS = 5_000;

    /** Asks a server at its {@code metrics.listen}. */
    public static Metrics at(final String endpoint) {
        return new Metrics(get(endpoint, "/metrics").orElse(""));
    }

    /** Returns whether a server is live and ready, and has metrics. */
    public static boolean isHealthy(final String endpoint) {
        return get(endpoint, "/health/live").isPresent()
                && get(endpoint, "/health/ready").isPresent()
                && at(endpoint).text.contains("\nfencegate_");
    }

    /** Returns the position in a role's Raft log up to which it knows that entries are committed. */
    public long committed(final Role role) {
        return value("fencegate_" + role + "_position_committed");
    }

    /** Returns the position below which it has purged a role's Raft log. */
    public long logStart(final Role role) {
        return value("fencegate_" + role + "_position_log_start");
    }

    /** Returns the position of the last record in its journal. */
    public long journalPosition() {
        return value("fencegate_gateway_journal_position");
    }

    /** Returns whether it leads a role's cluster. */
    public boolean leads(final Role role) {
        return text.lines()
                .anyMatch(line -> line.startsWith("fencegate_" + role + "_info{") && line.contains("role=\"LEADER\""));
    }

    private long value(final String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .findFirst()
                .orElse(-1);
    }

    /** Returns empty also for a status that is an error. */
    private static Optional<String> get(final String endpoint, final String path) {
        try {
            final URLConnection connection =
                    URI.create("http://" + endpoint + path).toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            try (InputStream body = connection.getInputStream()) {
                return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (final IOException notYet) {
            return Optional.empty();
        }
    }
}
