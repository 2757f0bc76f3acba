package io.fencegate.benchmarks.latency.system;

import io.fencegate.benchmarks.local.FreeEndpoints;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.local.SystemUnderTest;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.admission.Endpoints;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * A gateway in this JVM, and its writers. Each writer is a client with its own session and resource, and one thread
 * polls them all. No sequencer takes part, because a gateway without a seal key accepts any grant. The event loop idles
 * as the baseline's echoing thread does.
 */
public final class GatewayUnderTest implements SystemUnderTest {
    private static final String RESOURCE = "benchmarks/";

    private final List<FencegateClient> clients = new ArrayList<>();
    private final List<WriteStream> writers = new ArrayList<>();
    private final SystemConfig config;
    private final Endpoints endpoints;
    private final InProcessGateway gateway;
    private Responses responses;

    /** Starts the gateway, connects the clients, and opens their resources. */
    public GatewayUnderTest(final SystemConfig config) {
        this.config = config;
        endpoints = config.driver().transport() == Transport.IPC ? Endpoints.ipc() : FreeEndpoints.ofGateway();
        final JournalConfig journal = new JournalConfig(
                journal(),
                config.segmentLength(),
                JournalConfig.FREE_FLOOR_BYTES_DEFAULT,
                JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
        gateway = new InProcessGateway(
                config.driver().aeronDirectory(),
                endpoints,
                journal,
                config.durability(),
                config.sessions(),
                config.idling());
        try {
            final ClientConfig client = client();
            // One comes and goes before, as in the warm-up of a gateway process: what that needs is loaded by then.
            try (FencegateClient visitor = FencegateClient.connect(client)) {
                new WriteStream(visitor, RESOURCE + "visitor", config.messageLength()).close();
            }
            for (int i = 0; i < config.writers(); i++) {
                final int writer = i;
                clients.add(FencegateClient.connect(client));
                writers.add(new WriteStream(
                        clients.get(i), RESOURCE + i, 1, config.messageLength(), () -> responses.onResponse(writer)));
            }
            gateway.open(false);
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Returns the channel on which clients reach the gateway. */
    public String channel() {
        return endpoints.isIpc()
                ? Endpoints.IPC_REQUESTS
                : "aeron:udp?endpoint=" + endpoints.udpRequests() + "|control=" + endpoints.udpAnswers();
    }

    /** Returns the configuration of its clients. */
    public ClientConfig client() {
        return WriteStream.pauseTolerant(config.driver().aeronDirectory(), channel());
    }

    /** Returns the first writer's resource. */
    public String resource() {
        return RESOURCE + 0;
    }

    public Path journal() {
        return config.directory().resolve("gateway");
    }

    public Gateway gateway() {
        return gateway.gateway();
    }

    public Thread eventLoop() {
        return gateway.eventLoop();
    }

    @Override
    public int writers() {
        return writers.size();
    }

    @Override
    public boolean offer(final int writer) {
        return writers.get(writer).offer();
    }

    @Override
    public int poll(final Responses listener) {
        responses = listener;
        gateway.checkAlive();
        int workCount = config.driver().doWork();
        for (int i = 0; i < writers.size(); i++) {
            workCount += writers.get(i).poll();
        }
        return workCount;
    }

    @Override
    public void resume() {
        gateway.open(true);
    }

    @Override
    public void pause() {
        gateway.open(false);
    }

    @Override
    public void close() {
        gateway.open(true);
        config.driver().giveBack();
        CloseHelper.closeAll(writers);
        CloseHelper.closeAll(clients);
        CloseHelper.close(gateway);
    }
}
