package io.fencegate.verification.floods;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.verification.harness.client.GrantIssuer;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The one writer that matters: it writes through the client library, one record after the other, and takes the time of each.
 *
 * <p>One thread.
 */
final class Neighbour implements AutoCloseable {
    private static final String RESOURCE = "neighbour";
    private static final int PAYLOAD_LENGTH = 64;

    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD_LENGTH]);
    private final FencegateClient client;
    private final FencedWriter writer;
    private long written;

    /** Connects through the gateway's media driver, and opens its resource. */
    Neighbour(final String aeronDirectory, final GrantIssuer issuer) {
        client = FencegateClient.connect(ClientConfig.of(aeronDirectory).withGateway("aeron:ipc"));
        writer = client.open(issuer.grant(RESOURCE, 1, client.clientId()));
    }

    /**
     * Writes for a while.
     *
     * @param lengthNs in nanoseconds
     * @return the round trips, in nanoseconds
     */
    Histogram write(final long lengthNs) {
        final Histogram roundTrips = new Histogram(3);
        final long endNs = System.nanoTime() + lengthNs;
        long beganNs = System.nanoTime();
        while (beganNs - endNs < 0) {
            writer.write(payload, 0, PAYLOAD_LENGTH);
            final long nowNs = System.nanoTime();
            roundTrips.recordValue(nowNs - beganNs);
            beganNs = nowNs;
            written++;
        }
        return roundTrips;
    }

    /** Records that it has written. @return count, all of them acknowledged */
    long written() {
        return written;
    }

    @Override
    public void close() {
        CloseHelper.close(client);
    }
}
