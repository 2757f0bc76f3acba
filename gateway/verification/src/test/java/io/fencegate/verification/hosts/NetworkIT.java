package io.fencegate.verification.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.Faults;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code chaos network} with three members, and every kind of fault. */
@Tag("system")
@Tag("full")
@ExtendWith(SharedClassData.class)
class NetworkIT {
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void noAcknowledgedWriteIsLostAndTheJournalsAgree() {
        final List<String> only =
                List.of("gateway", "proxy", "kill", "kill-all", "restarts", "wipe/follower", "corrupt", "purge");
        final List<Fault> faults = Faults.select("--only", only, Fault.of(FaultKind.OF_NETWORK));

        final ChaosRun run = ChaosRun.pass("chaos", "network", "--seed", "1", "--only", String.join(",", only));

        final Map<String, Integer> summary = run.summary();
        assertEquals(faults.size(), summary.get("faults"));
        assertTrue(summary.get("acknowledged") > 100, run::toString);
        assertTrue(summary.get("failovers") > 0, run::toString);
        assertEquals(0, summary.get("lost"));
        assertEquals(3, summary.get("journals"));

        assertEquals(1, summary.get("gatewayLeaderKills"));
        assertEquals(1, summary.get("sequencerLeaderKills"));
        for (final String count :
                List.of("takeOvers", "ledgerTakeOvers", "appends", "trims", "snapshotLoads", "reclaims", "checkedS8")) {
            assertTrue(summary.get(count) > 0, count);
        }
    }

    @Test
    @Timeout(value = 14, unit = TimeUnit.MINUTES)
    void membersRecoverFromFullDisksOnExt4(@TempDir final Path images) {

        final ChaosRun run = ChaosRun.of("chaos", "network", "--seed=1", "--disk=" + images, "--only=full-disk");
        assumeFalse(run.err().contains("SKIPPED: "), run.err());
        assumeFalse(run.err().contains("syncs cost nothing"), "SKIPPED: the temporary directory is not on a disk");

        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.out().contains(" disk=ext4-image-on-"), run::toString);
        assertEquals(0, images.toFile().list().length);
    }

    @Test
    @Timeout(value = 14, unit = TimeUnit.MINUTES)
    void clientsResumeByThemselves() {
        final ChaosRun run = ChaosRun.pass(
                "chaos",
                "network",
                "--seed=1",
                "--short-run",
                "--only=pause-clients,cut-clients,pause-driver,kill-driver");
        assertEquals(4, run.summary().get("faults"));
    }

    @Test
    @Timeout(value = 14, unit = TimeUnit.MINUTES)
    void aClusterServesOverIpv6WithTheSmallestMtu() {
        final ChaosRun run = ChaosRun.pass(
                "chaos",
                "network",
                "--seed=1",
                "--short-run",
                "--ipv6",
                "--mtu=1280",
                "--only=split/gateway,no-route/gateway,wipe/gateway");
        assertTrue(run.out().contains(" network=ipv6 mtu=1280 "), run::toString);
        assertTrue(run.summary().get("acknowledged") > 100, run::toString);
    }
}
