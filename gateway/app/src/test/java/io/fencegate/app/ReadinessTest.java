package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.SequencerCluster;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.NoOpService;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The exit code of {@code status --local} shows whether the nodes serve. */
@Timeout(120)
class ReadinessTest {
    @TempDir
    private Path directory;

    private final Queue<String> stops = new ConcurrentLinkedQueue<>();
    private final SlowService service = new SlowService();

    @Test
    void aNodeThatIsStuckIsExitCode3UntilItGoesOn() {
        final Path own = DataDirectory.sequencer(directory);
        final Path memory =
                SharedMemory.of(Configuration.of(Settings.all(), List.of())).embeddedNodes(own);
        final List<SequencerConfig> configs =
                SequencerConfig.embedded(PortFinder.members("localhost", 1), own, memory, SealKey.Source.of()).stream()
                        .map(config -> config.withNode(
                                base -> base.with(new MaintenanceConfig(1 << 20, 1 << 20, 1000, 200, 2000, 0))))
                        .toList();
        try (SequencerCluster cluster =
                SequencerCluster.launchHosting(configs, () -> service, (id, reason, fact, cause) -> stops.add(fact))) {
            Await.until(() -> status().exitCode() == 0, () -> status().err());

            service.standStill();
            Await.until(() -> status().exitCode() == 3, () -> status().out());
            final InProcess stuck = status();
            assertTrue(stuck.out().contains("\"state\":\"STUCK\""), stuck.out());

            service.goOn();
            Await.until(() -> status().exitCode() == 0, () -> status().err());
            assertEquals(1, cluster.nodes().size());
        } finally {
            service.goOn();
        }
        assertTrue(stops.isEmpty(), stops::toString);
    }

    private InProcess status() {
        return InProcess.run("status", "--local", "sequencer", "--json", "--dir", directory.toString());
    }

    /** A service that stands still when it is told to. */
    private static final class SlowService extends NoOpService {
        private volatile CountDownLatch way = new CountDownLatch(0);

        void standStill() {
            way = new CountDownLatch(1);
        }

        void goOn() {
            way.countDown();
        }

        @Override
        public int doBackgroundWork(final long nowNs) {
            try {
                way.await();
            } catch (final InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
            return 0;
        }
    }
}
