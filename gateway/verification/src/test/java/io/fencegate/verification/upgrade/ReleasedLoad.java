package io.fencegate.verification.upgrade;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.Lease;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Runs on the released libraries: renews one lease, takes and releases another, and writes numbered records, without a pause.
 * Whatever goes wrong ends it. For each line of input it prints the number of its writes after 20 more; at "stop" it ends.
 *
 * <p>Its arguments are the driver's directory, the sequencer, the gateway, and whether to create and delete resources too,
 * which the first release cannot.
 */
final class ReleasedLoad {
    /** Longer than the calls of a step may take together, because nothing renews a lease meanwhile. */
    private static final Duration TTL = Duration.ofMinutes(15);

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final FencegateClient client;
    private final Lease held;
    private final FencedWriter writer;
    private final boolean deletes;
    private long writes;
    private long tokenLast;

    private ReleasedLoad(final FencegateClient client, final boolean deletes) {
        this.client = client;
        this.deletes = deletes;
        held = client.acquire("orders", TTL, Duration.ZERO);
        writer = client.open(held.grant());
    }

    public static void main(final String[] args) throws IOException {
        final ClientConfig config = ClientConfig.of(args[0])
                .withSequencer(args[1])
                .withGateway(args[2])
                .withTimeouts(90 * SECOND_NS, SECOND_NS, 10 * SECOND_NS);
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (FencegateClient client = FencegateClient.connect(config)) {
            final ReleasedLoad load = new ReleasedLoad(client, Boolean.parseBoolean(args[3]));
            do {
                while (!in.ready()) {
                    load.step();
                }
                IntStream.range(0, 20).forEach(i -> load.step());
                System.out.println(load.writes);
            } while (!in.readLine().equals("stop"));
        }
    }

    private void step() {
        client.renew(held.grant(), TTL);
        final Lease other = client.acquire(deletes ? "job-" + writes : "other", TTL, Duration.ZERO);
        if (other.token() <= tokenLast) {
            throw new IllegalStateException("token " + other.token() + " after " + tokenLast);
        }
        tokenLast = other.token();
        if (deletes) {
            try (FencedWriter job = client.open(other.grant())) {
                job.write(new byte[1]);
                job.delete();
            }
        }
        client.release(other.grant());
        writer.write(Long.toString(++writes).getBytes(StandardCharsets.UTF_8));
    }
}
