package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Token;
import io.fencegate.journal.Floor;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.Threading;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.DoorbellAddress;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway whose media driver is another process with the default profile. */
@Tag("system")
class WakeUpTest {
    private static final int ROUNDS_MAX = 50;
    private static final int WRITES = 200;

    private static LocalDeployment stage;
    private static String aeron;

    @TempDir
    private Path directory;

    private final Components parts = new Components(() -> false, new TerminalListener(Terminal.ofProcess()));
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void startDriver() {
        stage = LocalDeployment.open(null, "fencegate-wake-");
        aeron = stage.startServer("driver", "driver").endpoint(Settings.CLIENT_AERON_DIRECTORY);
    }

    @AfterAll
    static void stopDriver() {
        stage.close();
    }

    @AfterEach
    void stop() {
        parts.close();
        assertEquals(List.of(), failures);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sleepingBetweenWritesAllocatesNothing(final boolean isUdp) throws IOException {
        final FencedWriter writer = writer("wake", isUdp);

        long allocated = allocatedByRound(writer);
        for (int round = 0; round < ROUNDS_MAX && allocated > 0; round++) {
            allocated = allocatedByRound(writer);
        }
        assertEquals(0, allocated);
    }

    @Test
    void theDriverRingsTheGatewayForADatagram() {
        final Doorbell doorbell = parts.add(new Doorbell());
        assertTrue(doorbell.listen(DoorbellAddress.ofGateway(aeron)));
        final FencedWriter writer = writer("backoff", true);
        do {
            doorbell.arm();
        } while (doorbell.await(1));

        writer.write(new byte[1]);

        assertTrue(doorbell.await(60_000));
    }

    private FencedWriter writer(final String idle, final boolean isUdp) {
        final MemberAddress ports = PortFinder.members("localhost", 1).get(0);
        final String requests = "localhost:" + ports.ingressPort();
        final String answers = "localhost:" + ports.consensusPort();
        final Map<String, String> settings =
                Map.of("threads.idle", idle, "gateway.udp.requests", requests, "gateway.udp.answers", answers);
        final Configuration configuration = Configuration.of(Settings.all(), List.of(new Source("test", settings)));
        parts.add(Gateway.launch(
                Gateways.config(configuration, directory, aeron, SealKey.Source.of()),
                Floor.NOTHING_LOST,
                (agent, cause) -> failures.add(cause)));
        final ClientConfig config = isUdp
                ? ClientConfig.of(parts.add(EmbeddedDriver.launch()).aeronDirectoryName())
                        .withGateway("aeron:udp?endpoint=" + requests + "|control=" + answers)
                : ClientConfig.of(aeron).withGateway("aeron:ipc");
        final FencegateClient client = parts.add(FencegateClient.connect(config));
        return client.open(new Grant("orders", Token.of(0, 1), client.clientId(), 1_000, 0));
    }

    private static long allocatedByRound(final FencedWriter writer) throws IOException {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long eventLoop = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals(Threading.EVENT_LOOP))
                .findAny()
                .orElseThrow()
                .threadId();
        final long before = threads.getThreadAllocatedBytes(eventLoop);
        for (int i = 0; i < WRITES; i++) {
            // The doorbell's flag: the event loop is asleep, or about to be.
            while (Files.readAllBytes(Path.of(aeron, "gateway.wake"))[0] == 0) {
                Thread.yield();
            }
            writer.write(new byte[64]);
        }
        return threads.getThreadAllocatedBytes(eventLoop) - before;
    }
}
