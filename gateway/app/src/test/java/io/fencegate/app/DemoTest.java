package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code demo --takeover} and {@code --unfenced}, with its servers and clients in processes of their own. */
@Tag("system")
@Timeout(300)
class DemoTest {
    @ParameterizedTest
    @Tag("full")
    @CsvSource({"--takeover, All 5 properties held.", "--unfenced, A lock alone did not protect the file."})
    void aScenarioEndsAsItPromises(final String scenario, final String end, @TempDir final Path directory)
            throws Exception {
        try (Spawned demo = Spawned.start(directory, "demo", scenario)) {
            final List<String> lines = new ArrayList<>();
            for (String line = demo.line(); line != null; line = demo.line()) {
                lines.add(line);
            }
            assertEquals(0, demo.awaitExit(), lines + demo.err());
            assertTrue(lines.getLast().startsWith(end), lines.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--replicated", "--unfenced"})
    void anotherScenarioBesideTheTakeoverIsRefused(final String other) {
        final InProcess result = InProcess.run("demo", "--takeover", other);

        assertEquals(2, result.exitCode(), result.err());
        assertTrue(result.err().contains("choose one"), result.err());
    }
}
