package io.fencegate.verification.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.host.Network;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code chaos server}: with JVMs that are tuned for start-up, or as shipped with {@code -Pfull}. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class HostsIT {
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void aClusterFromTheManualLosesAHostAndNoWrite() {
        final String obstacle = Network.obstacle();
        assumeTrue(obstacle == null, () -> "SKIPPED: " + obstacle);

        final ChaosRun run = ChaosRun.of("chaos", "server", "--seed=1", "--short-run=" + !TestForm.IS_FULL);

        assertEquals(0, run.exitCode(), run::toString);
        final Map<String, Integer> summary = run.summary();
        assertTrue(summary.get("acknowledged") > 100 && summary.get("appends") > 0, run::toString);
        assertEquals(0, summary.get("lost"));
        assertEquals(3, summary.get("journals"));
        assertEquals(1, summary.get("distinctDigests"));
    }
}
