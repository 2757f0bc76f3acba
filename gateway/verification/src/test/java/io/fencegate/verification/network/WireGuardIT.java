package io.fencegate.verification.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.harness.ChaosRun;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Both clusters, the proxy and the clients behind WireGuard, as docs/operate/security.md sets it up. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class WireGuardIT {
    @Test
    @Timeout(value = 14, unit = TimeUnit.MINUTES)
    @Tag("full")
    void theClustersServeThroughTunnelsWithoutFragments() {
        final String obstacle = NetworkCommand.obstacle(List.of(), true, false);
        assumeTrue(obstacle == null, () -> "SKIPPED: " + obstacle);

        // The split passes only if the link that it cuts is the one that carries the tunnels.
        final ChaosRun run = ChaosRun.of(
                "chaos",
                "network",
                "--seed=1",
                "--wireguard",
                "--short-run",
                "--only=split/gateway,packet-loss,slow-link,wipe/leader");

        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.out().contains(" network=wireguard "), run::toString);
        assertTrue(run.summary().get("tunnelKiB") > 100, run::toString);
        assertEquals(0, run.summary().get("ipFragments"));
        assertTrue(run.summary().get("acknowledged") > 100, run::toString);
    }
}
