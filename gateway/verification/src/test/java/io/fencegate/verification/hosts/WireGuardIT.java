package io.fencegate.verification.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.harness.ChaosRun;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The hosts and the clients behind WireGuard, as docs/operate/security.md sets it up. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class WireGuardIT {
    @Test
    @Timeout(value = 14, unit = TimeUnit.MINUTES)
    @Tag("full")
    void theClustersServeThroughTunnelsWithoutFragments() {

        // The split passes only if the link that it cuts is the one that carries the tunnels.
        final ChaosRun run = ChaosRun.pass(
                "chaos",
                "network",
                "--seed=1",
                "--wireguard",
                "--short-run",
                "--only=split/gateway,packet-loss,slow-link,wipe/gateway");

        assertTrue(run.out().contains(" network=wireguard "), run::toString);
        assertTrue(run.summary().get("tunnelKiB") > 100, run::toString);
        assertEquals(0, run.summary().get("ipFragments"));
        assertTrue(run.summary().get("acknowledged") > 100, run::toString);
    }
}
