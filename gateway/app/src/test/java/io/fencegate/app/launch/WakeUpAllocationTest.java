package io.fencegate.app.launch;

import java.nio.file.Files;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import io.fencegate.codecs.wakeup.LocalDriver;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import io.fencegate.app.config.Source;
import io.fencegate.core.grant.SealKey;
import java.util.Map;
import io.fencegate.storage.Threading;
import io.fencegate.sequencer.driver.WakingDriver;
import java.util.concurrent.CopyOnWriteArrayList;
import io.aeron.driver.MediaDriver;
import io.fencegate.storage.Gateway;
import java.io.IOException;
import io.fencegate.client.FencegateClient;
import io.fencegate.sequencer.FreePorts;
import io.fencegate.sequencer.MemberEndpoints;
import io.fencegate.app.config.Configuration;
import org.junit.jupiter.params.provider.ValueSource;
import io.aeron.driver.ThreadingMode;
import org.junit.jupiter.api.Tag;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Grant;
import io.fencegate.app.config.Settings;
import org.junit.jupiter.api.io.TempDir;
import io.fencegate.client.FencedWriter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import com.sun.management.ThreadMXBean;

/** With the default profile's threads, falling asleep between writes and being woken allocates nothing. */
@Tag("jdk")
class WakeUpAllocationTest {
    private static final int ROUNDS_MAX = 50;
    private static final int WRITES = 200;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEventLoopAllocatesNothing(final boolean isUdp) throws IOException {
        final MemberEndpoints ports = FreePorts.find("localhost", 1).get(0);
        final String requests = "localhost:" + ports.ingressPort();
        final String answers = "localhost:" + ports.consensusPort();
        final Configuration configuration = Configuration.of(Settings.all(), List.of(Settings.profile("laptop"), new Source("test", Map.of("gateway.udp.requests", requests, "gateway.udp.answers", answers))));
        final String aeron = directory.resolve("aeron").toString();
        final List<Throwable> failures = new CopyOnWriteArrayList<>();
        try (Assembly parts = new Assembly(() -> false)) {
            parts.add(MediaDriver.launch(WakingDriver.configure(new MediaDriver.Context().aeronDirectoryName(aeron).threadingMode(ThreadingMode.SHARED).sharedThreadFactory(Thread::new), new LocalDriver(aeron))));
            parts.add(Gateway.launch(Gateways.config(configuration, directory, aeron, SealKey.Source.of()), (agent, cause) -> failures.add(cause)));
            final FencegateClient client = parts.add(FencegateClient.connect(isUdp
                    ? ClientConfig.of(parts.add(EmbeddedDriver.launch()).aeronDirectoryName()).withGateway("aeron:udp?endpoint=" + requests + "|control=" + answers)
                    : ClientConfig.of(aeron).withGateway("aeron:ipc")));
            final FencedWriter writer = client.open(new Grant("orders", Token.of(0, 1), client.clientId(), 1_000, 0));

            long allocated = allocatedByRound(writer);
            for (int round = 0; round < ROUNDS_MAX && allocated > 0; round++) {
                allocated = allocatedByRound(writer);
            }
            assertEquals(0, allocated);
        }
        assertEquals(List.of(), failures);
    }

    private long allocatedByRound(final FencedWriter writer) throws IOException {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long eventLoop = Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().equals(Threading.LINE)).findAny().orElseThrow().getId();
        final long before = threads.getThreadAllocatedBytes(eventLoop);
        for (int i = 0; i < WRITES; i++) {
            // The doorbell's flag: the event loop is asleep, or about to be.
            while (Files.readAllBytes(directory.resolve("aeron/gateway.wake"))[0] == 0) {
                Thread.onSpinWait();
            }
            writer.write(new byte[64]);
        }
        return threads.getThreadAllocatedBytes(eventLoop) - before;
    }
}
