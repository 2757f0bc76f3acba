package io.fencegate.verification.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.TestPython;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.host.SyncDelay;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code chaos server}: with JVMs that are tuned for start-up, or as shipped with {@code -Pfull}. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class HostsIT {
    private static final String RELEASE = "a32f0bee7";

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void aClusterFromTheManualLosesAHostAndNoWrite() {
        run(TestForm.IS_FULL ? "--only=death,restarts,no-quorum" : "--only=death");
    }

    @Test
    @Tag("full")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void holdersKeepTheirLocksThroughFaultyDisksAndARotation(@TempDir final Path environment) {
        assumeNo(SyncDelay.obstacle());

        final Map<String, Integer> summary = run(
                "--only=slow-disk,hung-disk,full-disk,rotation", "--python=" + TestPython.findOrInstall(environment));

        assertTrue(summary.get("javaWrites") > 100 && summary.get("pythonWrites") > 100, summary::toString);
    }

    @Test
    @Tag("full")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void holdersKeepTheirLocksThroughResizesAndNoTicketSurvivesARestore(@TempDir final Path environment) {
        assertChangedAndRestored(run("--only=resize,restore", "--python=" + TestPython.findOrInstall(environment)), 5);
    }

    @Test
    @Tag("full")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void soDoThoseOfAClusterOfTheLastRelease(@TempDir final Path environment, @TempDir final Path build) {
        assumeNo(Network.obstacle());
        final String release = System.getProperty("release." + RELEASE, build.toString());
        if (release.equals(build.toString())) {
            Shell.run("released/build", release, RELEASE);
        }

        assertChangedAndRestored(
                run(
                        "--only=resize,restore",
                        "--release=" + release,
                        "--python=" + TestPython.findOrInstall(environment)),
                6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill-command", "kill-host"})
    @Tag("full")
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void aRerunFinishesEachChangeAfterAKillAtEachStep(final String step, @TempDir final Path environment) {
        final Map<String, Integer> summary = run("--only=" + step, "--python=" + TestPython.findOrInstall(environment));

        // Four resizes for each of six steps, of which the first starts on one host; and three replacements.
        assertEquals(6 * 4 - 1 + 3, summary.get("kills"), summary::toString);
    }

    private static void assertChangedAndRestored(final Map<String, Integer> summary, final int changes) {
        assertEquals(changes, summary.get("changes"), summary::toString);
        assertEquals(0, summary.get("holderFailures"), summary::toString);
        assertEquals(2, summary.get("restores"), summary::toString);
        assertEquals(10, summary.get("refusedTickets"), summary::toString);
    }

    private static void assumeNo(final String obstacle) {
        assumeTrue(obstacle == null, () -> "SKIPPED: " + obstacle);
    }

    private static Map<String, Integer> run(final String... options) {
        assumeNo(Network.obstacle());
        final Stream<String> command = Stream.of("chaos", "server", "--seed=1", "--short-run=" + !TestForm.IS_FULL);

        final ChaosRun run =
                ChaosRun.of(Stream.concat(command, Stream.of(options)).toArray(String[]::new));

        assertEquals(0, run.exitCode(), run::toString);
        final Map<String, Integer> summary = run.summary();
        assertTrue(summary.get("acknowledged") > 100 && summary.get("appends") > 0, run::toString);
        assertEquals(0, summary.get("lost"));
        assertEquals(3, summary.get("journals"));

        return summary;
    }
}
