package io.fencegate.app.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.tuning.Finding;
import io.fencegate.tuning.Health;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings of {@code doctor} about a deployment's settings. */
class DeploymentChecksTest {
    @ParameterizedTest
    @CsvSource({"replicated, 212992, WARN", "replicated, 2097152, OK", "disk, 212992, OK"})
    void onlyAClusterNeedsLargeReceiveBuffers(final String durability, final String limit, final Health expected) {
        final Configuration settings =
                Configuration.of(Settings.own(), List.of(new Source("test", Map.of("journal.durability", durability))));

        assertEquals(
                expected,
                new DeploymentChecks(settings)
                        .run(path -> Optional.of(limit)).stream()
                                .filter(finding -> finding.check().equals("cluster-buffers"))
                                .findFirst()
                                .orElseThrow()
                                .health());
    }

    @Test
    void aMissingKeyFileIsNoKey(@TempDir final Path directory) {
        final Map<String, String> values =
                Map.of("seal.key.file", directory.resolve("none").toString());
        final Configuration settings = Configuration.of(Settings.own(), List.of(new Source("test", values)));

        assertEquals(
                List.of(Health.WARN),
                new DeploymentChecks(settings)
                        .run(path -> Optional.empty()).stream()
                                .filter(finding -> finding.check().equals("seal-key"))
                                .map(Finding::health)
                                .toList());
    }
}
