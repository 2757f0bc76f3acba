package io.fencegate.app.demo;

import io.fencegate.app.process.LineMessage;
import io.fencegate.app.process.LineReader;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.lease.Lease;
import io.fencegate.core.grant.Grant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A client process of the demo, the same in every scenario. It acquires a lease and writes to a storage, as requested
 * by lines on standard input.
 *
 * <p>The main thread uses the client; another thread only reads standard input.
 */
public final class DemoClient {
    private static final long POLL_MS = 100;

    private final FencegateClient client;
    private final DemoStorage storage;
    private Grant grant;

    private DemoClient(final FencegateClient client, final DemoStorage storage) {
        this.client = client;
        this.storage = storage;
    }

    /**
     * Serves requests until standard input ends.
     *
     * @param args the media driver's directory, the sequencer's endpoints, and either the gateway's channel or the path
     *     of a file; then optionally a label; then optionally the name of a ledger to keep
     * @throws IOException if the storage is unreachable
     */
    public static void main(final String[] args) throws IOException, InterruptedException {
        final boolean isFenced = args[2].startsWith("aeron:");
        ClientConfig config = ClientConfig.of(args[0]).withSequencer(args[1]);
        config = args.length > 3 ? config.withLabel(args[3]) : config;
        config = isFenced ? config.withGateway(args[2]) : config;
        final long callTimeoutNs = TimeUnit.SECONDS.toNanos(30);
        config = config.withTimeouts(callTimeoutNs, ClientConfig.ATTEMPT_TIMEOUT_DEFAULT_NS, callTimeoutNs);
        try (FencegateClient client = FencegateClient.connect(config);
                DemoStorage storage = isFenced ? fenced(client, args) : new UnfencedStorage(args[2])) {
            System.out.println(LineMessage.of("ready").with("clientId", String.format("%016x", client.clientId())));
            new DemoClient(client, storage).serve();
        }
    }

    private static DemoStorage fenced(final FencegateClient client, final String[] args) {
        return args.length > 4 ? new LedgerStorage(client, args[4]) : new FencedStorage(client);
    }

    private void serve() throws IOException, InterruptedException {
        final LineReader requests = new LineReader(System.in, "input");
        while (!requests.hasEnded()) {
            final LineMessage request =
                    requests.take(POLL_MS).map(LineMessage::parse).orElse(null);
            if (request == null) {
                client.poll();
                storage.poll();
            } else {
                System.out.println(execute(request));
            }
        }
    }

    private LineMessage execute(final LineMessage request) throws IOException {
        try {
            return switch (request.type()) {
                case "acquire" -> acquire(request);
                case "open" -> storage.open(grant);
                case "write" -> storage.write(request.text("text"));
                case "read" -> read(request);
                default -> storage.execute(request.type());
            };
        } catch (final FencegateException failed) {
            return LineMessage.of("failed").with("reason", failed.getMessage());
        }
    }

    private LineMessage acquire(final LineMessage request) {
        final Lease lease = client.acquire(
                request.text("resource"),
                Duration.ofMillis(request.number("ttlMs")),
                Duration.ofMillis(request.number("waitMs")));
        grant = lease.grant();
        return LineMessage.of("granted").with("token", grant.token()).with("ttlMs", grant.ttlMs());
    }

    private LineMessage read(final LineMessage request) {
        final LastRecord last = client.read(request.text("resource"));
        return LineMessage.of("found")
                .with("text", new String(last.payload(), StandardCharsets.UTF_8))
                .with("token", last.token())
                .with("sequence", last.sequence())
                .with("generation", last.generation())
                .with("position", last.position());
    }
}
