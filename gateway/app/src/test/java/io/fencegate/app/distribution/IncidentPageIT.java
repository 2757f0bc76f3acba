package io.fencegate.app.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of {@code incident.md} in a shell, with the distribution. */
@Tag("system")
class IncidentPageIT {
    private static final long STEP_TIMEOUT_SECONDS = 120;

    @TempDir
    private Path directory;

    @Test
    @Timeout(600)
    @Tag("full")
    void everyStepPrintsWhatThePageSays() throws Exception {
        final Path desk = Files.createDirectories(directory.resolve("desk"));
        final Page page = Page.read(Packages.root().resolve("gateway/app/src/test/resources/incident.md"));
        assertTrue(page.steps().size() >= 7, "steps=" + page.steps().size());

        try (Shell shell = Shell.open(desk, directory.resolve("tools"), Map.of("FENCEGATE_CACHE", ""))) {
            shell.run(
                    "tar xzf '" + Packages.tarball() + "'; PATH=$PWD/" + Packages.name() + "/bin:$PATH",
                    STEP_TIMEOUT_SECONDS);
            for (final Page.Step step : page.steps()) {
                final List<String> printed = shell.run(step.commands(), STEP_TIMEOUT_SECONDS).stream()
                        .filter(line ->
                                !line.matches(".* Killed .*|fencegate: (waiting for|verifying|reading|copying) .*"))
                        .toList();
                assertTrue(step.isMetBy(printed), () -> step.commands() + "\nprinted\n" + String.join("\n", printed));
            }
            assertEquals(List.of(), shell.run("jobs -p", STEP_TIMEOUT_SECONDS), "every process has ended");
        }
    }
}
