package io.fencegate.verification.diskfull;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.MountNamespace;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code chaos diskfull}, as it is. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class DiskfullTest {
    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void aFullDiskRefusesWritesAndLosesNothing() {
        final String obstacle = MountNamespace.obstacle();
        assumeTrue(
                obstacle == null, () -> "SKIPPED, no disk was filled: this machine does not let us mount: " + obstacle);

        final ChaosRun run = ChaosRun.of("chaos", "diskfull");

        assertEquals(0, run.exitCode(), run::toString);
    }
}
