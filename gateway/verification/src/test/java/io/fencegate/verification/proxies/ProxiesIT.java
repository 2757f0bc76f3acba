package io.fencegate.verification.proxies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.workload.Case;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code chaos proxies}: a pause and a kill, and every fault twice on a replicated gateway. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class ProxiesIT {
    @ParameterizedTest
    @ValueSource(strings = {"--seed 1", "--seed 1 --faults 12 --replicated"})
    @Timeout(value = 14, unit = TimeUnit.MINUTES)
    @Tag("full")
    void remoteClientsKeepTheGuaranteesWhileProxiesFail(final String options) {
        final String obstacle = Network.obstacle();
        assumeTrue(obstacle == null, () -> "SKIPPED: " + obstacle);

        final ChaosRun run = ChaosRun.of(("chaos proxies " + options).split(" "));

        assertEquals(0, run.exitCode(), run::toString);
        for (final Case each : ProxiesRun.CASES) {
            assertTrue(run.summary().get(each.toString()) > 0, run::toString);
        }
    }
}
