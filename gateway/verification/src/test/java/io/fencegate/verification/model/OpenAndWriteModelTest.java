package io.fencegate.verification.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.storage.durability.Durability;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The invariants of {@code Fencing.tla} also hold in {@code OpenAndWrite.tla}, which needs both of its rules. */
@Tag("system")
@Timeout(300)
class OpenAndWriteModelTest {
    private static final Bounds BOUNDS = new Bounds(0, 2, 0, 1, 2, 1);

    @TempDir
    private Path directory;

    @Test
    void theInvariantsHoldInEveryState() throws IOException, InterruptedException {
        final TlcResult result = check(Durability.DISK, "nothing");
        assertEquals(TlcResult.HOLDS, result.exitCode(), result.output());
        assertEquals(33_722, result.distinctStates(), result.output());
    }

    @ParameterizedTest
    @CsvSource({
        "DISK, only the open that raises the fence writes, S4",
        "PROCESS, no record is visible before its fence is durable, S3"
    })
    void anInvariantBreaksWithoutTheRule(final Durability durability, final String rule, final String invariant)
            throws IOException, InterruptedException {
        final TlcResult result = check(durability, rule);
        assertEquals(invariant, result.violated(), result.output());
    }

    private TlcResult check(final Durability durability, final String broken) throws IOException, InterruptedException {
        final String configuration = Configuration.of(durability, BOUNDS, broken, List.of(Invariant.values()))
                .replace("SPECIFICATION Spec", "SPECIFICATION ExtendedSpec");
        return Tlc.quick(directory, Duration.ofMinutes(4)).check("OpenAndWrite", configuration);
    }
}
