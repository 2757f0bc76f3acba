package io.fencegate.verification.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.harness.ChaosRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code chaos chart}. */
@Tag("system")
@Timeout(value = 14, unit = TimeUnit.MINUTES)
class ChartIT {
    @Test
    @Tag("full")
    void aNewDeploymentSurvivesLostVolumesAndANodeThatIsDownForTenBudgets() {
        final Map<String, Integer> summary = pass("--only=lose-member,lose-node,node-down,kill-all");

        assertTrue(summary.get("logMissed") >= 10 * summary.get("logBudget"), summary::toString);
        assertTrue(summary.get("diskGrowthMax") <= summary.get("logMissed") / 2, summary::toString);
        assertTrue(summary.get("burstLogMissed") >= 10 * summary.get("logBudget"), summary::toString);
        assertTrue(summary.get("burstDiskGrowthMax") <= summary.get("burstLogMissed") / 2, summary::toString);
    }

    @Test
    @Tag("full")
    void theModeServerSurvivesALostVolume() {
        pass("--only=server");
    }

    @Test
    void anUnknownStepIsRefusedWithTheChoices() {
        final ChaosRun run = ChaosRun.of("chaos", "chart", "--only=install,wipe");

        assertEquals(2, run.exitCode(), run::toString);
        assertTrue(run.err().contains("no such name: --only wipe; choose from [install, lose-member,"), run::toString);
    }

    private static Map<String, Integer> pass(final String... options) {
        final String obstacle = ChartCommand.obstacle();
        assumeTrue(obstacle == null, () -> "SKIPPED: " + obstacle);
        final List<String> args = new ArrayList<>(List.of("chaos", "chart", "--seed=1"));
        args.addAll(List.of(options));

        final ChaosRun run = ChaosRun.of(args.toArray(String[]::new));

        assertEquals(0, run.exitCode(), run::toString);
        final Map<String, Integer> summary = run.summary();
        assertEquals(3, summary.get("journals"), run::toString);
        for (final String count : List.of("acknowledged", "appends", "tlsLogins")) {
            assertTrue(summary.get(count) > 0, run::toString);
        }
        return summary;
    }
}
