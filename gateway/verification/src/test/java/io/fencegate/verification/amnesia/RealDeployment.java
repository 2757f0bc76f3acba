package io.fencegate.verification.amnesia;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.storage.Gateway;
import io.fencegate.verification.parts.Nodes;
import io.fencegate.verification.parts.SmallServers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** A real sequencer that can lose its state, with a real gateway and real clients. One thread. */
final class RealDeployment implements AutoCloseable {
    static final SealKey.Source KEYS = SealKey.Source.of(SealKey.parse("000102030405060708090a0b0c0d0e0f"));
    static final SealKey.Source NO_KEYS = SealKey.Source.of();

    private static final long CALL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long ATTEMPT_NS = TimeUnit.SECONDS.toNanos(1);

    final Nodes nodes;

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final List<FencegateClient> clients = new ArrayList<>();
    private final MediaDriver driver;
    private final Gateway gateway;

    RealDeployment(final int size, final Path directory, final SealKey.Source keys) {
        nodes = new Nodes(size, directory.resolve("sequencer"), keys);
        driver = SmallServers.driver(directory.resolve("aeron"));
        gateway = Gateway.launch(
                SmallServers.gateway(driver.aeronDirectoryName(), directory.resolve("journal"), keys),
                Floor.NOTHING_LOST,
                (agent, cause) -> failures.add(cause));
    }

    FencegateClient client() {
        final FencegateClient client = FencegateClient.connect(ClientConfig.of(driver.aeronDirectoryName())
                .withSequencer(nodes.ingressEndpoints())
                .withGateway("aeron:ipc")
                .withTimeouts(CALL_NS, ATTEMPT_NS, CALL_NS));
        clients.add(client);
        return client;
    }

    static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(final byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clients);
        CloseHelper.closeAll(gateway, driver);
        nodes.close();
        if (!failures.isEmpty()) {
            throw new AssertionError("an agent of the gateway died", failures.peek());
        }
    }
}
