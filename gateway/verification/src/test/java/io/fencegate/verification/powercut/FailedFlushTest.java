package io.fencegate.verification.powercut;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.client.WriterConfig;
import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.crash.PipelinedLoad;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.client.Payload;
import io.fencegate.verification.harness.deployment.GatewayHost;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** A disk that tells of a real I/O error when it is to flush: nothing is tried again. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class FailedFlushTest {
    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void aFlushThatFailsEndsTheGateway() {
        final String obstacle = MountNamespace.obstacle();
        assumeTrue(
                obstacle == null, () -> "SKIPPED, no disk was worn: this machine does not let us mount: " + obstacle);
        try (GatewayHost host =
                        GatewayHost.forCrashes(Map.of("journal.durability", "disk", "journal.free.floor", "8m"));
                SimulatedDisk disk =
                        SimulatedDisk.withoutJournal(host.deployment().root());
                PipelinedLoad workload =
                        new PipelinedLoad(host, WriterConfig.DEFAULT.withRoom(1 << 20, 16), new Payload(0))) {
            host.begin(disk.files().resolve("journal"));
            workload.awaitWrites(1);

            disk.failFlushes();

            final CommandException ended = assertThrows(
                    CommandException.class,
                    () -> Await.working(workload::write, () -> !host.isReady(), "the end of the gateway"));
            assertTrue(ended.getMessage().contains("it ended with exit code 5"), ended.getMessage());
            assertTrue(ended.getMessage().contains("Input/output error"), ended.getMessage());
        }
    }
}
