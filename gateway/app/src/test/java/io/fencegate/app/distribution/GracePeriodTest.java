package io.fencegate.app.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.app.lifecycle.ShutdownSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever stops a server allows it the time that it may take. */
class GracePeriodTest {
    private static final Path DISTRIBUTION = Packages.root().resolve("gateway/app/src/main/distribution");

    @Test
    void everySystemdUnit() throws IOException {
        try (Stream<Path> units = Files.list(DISTRIBUTION.resolve("systemd"))) {
            for (final Path unit : units.toList()) {
                assertAllowsTheLimit(unit, "TimeoutStopSec=(.*)");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "chart/templates/_pod.tpl, terminationGracePeriodSeconds: (.*)",
        "compose.yaml, stop_grace_period: (.*)s",
        "compose.server.yaml, stop_grace_period: (.*)s"
    })
    void everyContainer(final String file, final String setting) throws IOException {
        assertAllowsTheLimit(DISTRIBUTION.resolve("container").resolve(file), setting);
    }

    @ParameterizedTest
    @CsvSource({"cluster.md, Allow (\\d+) s for a host to stop", "containers.md, docker stop --time (\\d+)"})
    void theManual(final String page, final String advice) throws IOException {
        assertAllowsTheLimit(Packages.root().resolve("docs/operate").resolve(page), advice);
    }

    private static void assertAllowsTheLimit(final Path file, final String seconds) throws IOException {
        final List<String> found = Pattern.compile(seconds)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();

        assertEquals(List.of(Long.toString(ShutdownSignal.GRACE_SECONDS)), found, file.toString());
    }
}
