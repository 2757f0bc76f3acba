package io.fencegate.verification.proxies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.workload.Case;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code chaos proxies}: a pause and a kill, or every fault twice on a replicated gateway with {@code -Pfull}. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class ProxiesIT {
    @Test
    @Timeout(value = 14, unit = TimeUnit.MINUTES)
    void remoteClientsKeepTheGuaranteesWhileProxiesFail() {
        final String obstacle = Network.obstacle();
        assumeTrue(obstacle == null, () -> "SKIPPED: " + obstacle);

        final ChaosRun run = TestForm.IS_FULL
                ? ChaosRun.of("chaos", "proxies", "--seed", "1", "--faults", "12", "--replicated")
                : ChaosRun.of("chaos", "proxies", "--seed", "1");

        assertEquals(0, run.exitCode(), run::toString);
        for (final Case each : ProxiesRun.CASES) {
            assertTrue(run.summary().get(each.toString()) > 0, run::toString);
        }
    }
}
