package io.fencegate.verification.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.harness.ChaosRun;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The choice of faults for {@code chaos network}. */
class FaultTest {
    @Test
    void twoHundredFaultsHoldEachAsOftenAsItsWeight() {
        final List<Fault> all = Fault.matching(List.of());

        final List<Fault> drawn = Fault.draw(all, 200, new Random(1));

        all.forEach(fault -> assertEquals(fault.weight(), Collections.frequency(drawn, fault), fault::toString));
        assertEquals(drawn, Fault.draw(all, 200, new Random(1)));
        assertNotEquals(drawn, Fault.draw(all, 200, new Random(2)));
    }

    @Test
    void aPatternMatchesWholePartsOfAName() {
        assertEquals(
                "[kill/sequencer/leader, kill/gateway/leader, split/gateway/leader]",
                Fault.matching(List.of("split/gateway", "kill/leader")).toString());
    }

    @Test
    void aMissingDiskDirectoryIsAUsageError(@TempDir final Path directory) {
        final ChaosRun run = ChaosRun.of("chaos", "network", "--disk=" + directory.resolve("missing"));

        assertEquals(2, run.exitCode());
        assertTrue(run.err().contains("not a writable directory: --disk"), run::toString);
    }

    @Test
    void anUnknownFaultIsAUsageError() {
        final ChaosRun run = ChaosRun.of("chaos", "network", "--only", "kill/learner");

        assertEquals(2, run.exitCode());
        assertTrue(run.err().contains("no such fault: --only kill/learner"), run::toString);
    }
}
