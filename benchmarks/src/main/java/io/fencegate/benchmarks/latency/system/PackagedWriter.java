package io.fencegate.benchmarks.latency.system;

import io.fencegate.benchmarks.local.SystemUnderTest;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.Grant;
import java.time.Duration;

/** One polling writer of a server that runs in its own process. */
public final class PackagedWriter implements SystemUnderTest {
    private final WriteStream stream;
    private Responses responses;

    /** Acquires a lease and opens its resource. The caller closes the client. */
    public PackagedWriter(final FencegateClient client, final Transport transport, final int messageLength) {
        final Grant grant = client.acquire("benchmarks/" + transport, Duration.ofMinutes(1), Duration.ZERO)
                .grant();
        stream = new WriteStream(client, grant, messageLength, () -> responses.onResponse(0));
    }

    @Override
    public boolean offer(final int writer) {
        return stream.offer();
    }

    @Override
    public int poll(final Responses listener) {
        responses = listener;
        return stream.poll();
    }

    @Override
    public void close() {
        stream.close();
    }
}
