package io.fencegate.verification.pods.kubernetes;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** An HTTP probe of one run of a container, with the periods and thresholds of its manifest. Not thread-safe. */
final class Probe {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Manifest spec;
    private final URI uri;
    private CompletableFuture<String> pending;
    private long dueNs;
    private int failures;
    private boolean isPassing;
    private String failure = "";

    /** Creates a probe of a pod's address. A missing one always passes. */
    Probe(final Manifest spec, final String address) {
        this.spec = spec;
        isPassing = spec.value() == null;
        if (isPassing) {
            uri = null;
        } else {
            spec.requireOnly(
                    "a probe", "httpGet", "initialDelaySeconds", "periodSeconds", "timeoutSeconds", "failureThreshold");
            uri = URI.create("http://" + address + ":" + spec.text("httpGet.port") + spec.text("httpGet.path"));
        }
        dueNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(spec.number("initialDelaySeconds", 0));
    }

    /** Sends a GET request. */
    static CompletableFuture<HttpResponse<String>> get(final URI uri, final int timeoutSeconds) {
        final HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(Duration.ofSeconds(timeoutSeconds))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Sends a request if one is due, or takes its result. Never blocks. */
    void poll() {
        if (pending != null && pending.isDone()) {
            failure = pending.join();
            pending = null;
            failures = failure.isEmpty() ? 0 : failures + 1;
            isPassing = failures == 0 || isPassing && !hasFailed();
        } else if (pending == null && uri != null && System.nanoTime() - dueNs >= 0) {
            dueNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(spec.number("periodSeconds", 10));
            pending = get(uri, spec.number("timeoutSeconds", 1)).handle(Probe::failureOf);
        }
    }

    /** Returns whether it has succeeded, and has not failed since. */
    boolean isPassing() {
        return isPassing;
    }

    /** Returns whether its last requests have failed, as many as its threshold. */
    boolean hasFailed() {
        return failures >= spec.number("failureThreshold", 3);
    }

    private static String failureOf(final HttpResponse<String> response, final Throwable thrown) {
        if (thrown != null) {
            return thrown.toString();
        }
        return response.statusCode() < 400
                ? ""
                : response.statusCode() + " " + response.body().strip();
    }

    @Override
    public String toString() {
        return uri == null ? "" : uri + " " + (isPassing && failure.isEmpty() ? "passes" : failure);
    }
}
