package io.fencegate.verification.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.harness.ChaosRun;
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
        final List<String> only = List.of("gateway/leader", "kill", "wipe/gateway/follower");
        final List<Fault> faults = Fault.matching(only);
        final String obstacle = NetworkCommand.obstacle(faults, false, false);
        assumeTrue(obstacle == null, () -> "SKIPPED: " + obstacle);

        final ChaosRun run = ChaosRun.of("chaos", "network", "--seed", "1", "--only", String.join(",", only));

        assertEquals(0, run.exitCode(), run::toString);
        final Map<String, Integer> summary = run.summary();
        assertEquals(faults.size(), summary.get("faults"));
        assertTrue(summary.get("acknowledged") > 100, run::toString);
        assertEquals(faults.size(), summary.get("proxyKills"));
        assertEquals(0, summary.get("lost"));
        assertEquals(3, summary.get("journals"));
        assertEquals(1, summary.get("distinctDigests"));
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
        final String obstacle = NetworkCommand.obstacle(List.of(), false, true);
        assumeTrue(obstacle == null, () -> "SKIPPED: " + obstacle);

        final ChaosRun run = ChaosRun.of("chaos", "network", "--seed=1", "--disk=" + images, "--only=disk-full/leader");
        assumeFalse(run.err().contains("syncs cost nothing"), "SKIPPED: the temporary directory is not on a disk");

        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.out().contains(" disk=ext4-image-on-"), run::toString);
        assertEquals(0, images.toFile().list().length);
    }
}
