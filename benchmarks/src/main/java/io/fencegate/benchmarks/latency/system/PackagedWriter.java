package io.fencegate.benchmarks.latency.system;

import io.aeron.driver.MediaDriver;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.benchmarks.latency.loop.SystemUnderTest;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.Grant;
import io.fencegate.storage.admission.Endpoints;
import java.time.Duration;
import java.util.Map;
import org.agrona.CloseHelper;

/** One polling writer of a server that runs in its own process. Over UDP it has its own media driver. */
public final class PackagedWriter implements SystemUnderTest {
    private MediaDriver ownDriver;
    private FencegateClient client;
    private WriteStream stream;
    private Responses responses;

    /**
     * Connects, acquires a lease and opens its resource.
     *
     * @param server that is ready
     * @param transport to its gateway
     * @param messageLength bytes of each write
     */
    public PackagedWriter(final FencegateServer server, final Transport transport, final int messageLength) {
        final Map<String, String> endpoints =
                Source.file(server.endpointsFile()).values();
        final boolean isIpc = transport == Transport.IPC;
        try {
            ownDriver = isIpc ? null : EmbeddedDriver.launch();
            client = FencegateClient.connect(WriteStream.pauseTolerant(
                            isIpc
                                    ? endpoints.get(Settings.CLIENT_AERON_DIRECTORY.name())
                                    : ownDriver.aeronDirectoryName(),
                            isIpc ? Endpoints.IPC_REQUESTS : server.udpChannel())
                    .withSequencer(endpoints.get(Settings.CLIENT_SEQUENCER_ENDPOINTS.name())));
            final Grant grant = client.acquire("benchmarks/" + transport, Duration.ofMinutes(1), Duration.ZERO)
                    .grant();
            stream = new WriteStream(client, grant, messageLength, () -> responses.onResponse(0));
        } catch (final RuntimeException failed) {
            close();
            throw failed;
        }
    }

    @Override
    public int writers() {
        return 1;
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
    public void resume() {
        // The server always runs.
    }

    @Override
    public void pause() {
        // As in resume().
    }

    @Override
    public void close() {
        CloseHelper.closeAll(stream, client, ownDriver);
    }
}
