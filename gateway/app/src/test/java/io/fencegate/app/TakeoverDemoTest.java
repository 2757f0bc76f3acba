package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code demo --takeover}, with its servers and clients in processes of their own. */
@Tag("system")
@Timeout(300)
class TakeoverDemoTest {
    @Test
    @Tag("full")
    void theStandbyContinuesAndThePausedLeaderIsRefused(@TempDir final Path directory) throws Exception {
        try (Spawned demo = Spawned.start(directory, "demo", "--takeover")) {
            final List<String> lines = new ArrayList<>();
            for (String line = demo.line(); line != null; line = demo.line()) {
                lines.add(line);
            }
            assertEquals(0, demo.awaitExit(), lines + demo.err());
            assertEquals("All 5 properties held.", lines.get(lines.size() - 1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--replicated", "--unfenced"})
    void anotherScenarioBesideItIsRefused(final String other) {
        final InProcess result = InProcess.run("demo", "--takeover", other);

        assertEquals(2, result.exitCode(), result.err());
        assertTrue(result.err().contains("choose one"), result.err());
    }
}
