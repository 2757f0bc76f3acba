package io.fencegate.verification.harness.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fencegate.verification.harness.server.MetricsText;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;

/** Asks a server of the round at its {@code metrics.listen}. Stateless. */
final class MetricsProbe {
    private static final int TIMEOUT_MS = 5_000;

    private MetricsProbe() {}

    /** Returns whether it is live and ready, and has metrics. */
    static boolean isHealthy(final String endpoint) {
        try {
            get(endpoint, "/health/live");
            get(endpoint, "/health/ready");
            return get(endpoint, "/metrics").contains("\nfencegate_");
        } catch (final IOException notYet) {
            return false;
        }
    }

    /** Returns the position of a gateway's last journal record, or -1 if it does not report one. */
    static long journalPosition(final String endpoint) {
        try {
            return MetricsText.value(get(endpoint, "/metrics").lines().toList(), MetricsText.JOURNAL_POSITION);
        } catch (final IOException notYet) {
            return -1;
        }
    }

    /** Throws for a status that is an error. */
    private static String get(final String endpoint, final String path) throws IOException {
        final HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://" + endpoint + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        } finally {
            connection.disconnect();
        }
    }
}
