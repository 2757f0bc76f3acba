package io.fencegate.verification.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.Faults;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of faults for {@code chaos network}. */
class FaultTest {
    private static final List<Fault> ALL = Fault.of(FaultKind.OF_NETWORK);

    @Test
    void aFullPoolHoldsEachFaultAsOftenAsItsWeight() {
        final List<Fault> drawn = draw(1);
        ALL.forEach(fault -> assertEquals(fault.kind().weight(), Collections.frequency(drawn, fault), fault::toString));
        assertEquals(drawn, draw(1));
        assertNotEquals(drawn, draw(2));
    }

    private static List<Fault> draw(final long seed) {
        final int count = ALL.stream().mapToInt(fault -> fault.kind().weight()).sum();
        return Faults.draw(ALL, fault -> fault.kind().weight(), count, new Random(seed));
    }

    @Test
    void everyKindBelongsToACommand() {
        final Set<FaultKind> used = EnumSet.copyOf(FaultKind.OF_NETWORK);
        used.addAll(FaultKind.OF_SERVER);
        assertEquals(EnumSet.allOf(FaultKind.class), used);
        assertTrue(FaultKind.OF_NETWORK.stream().allMatch(kind -> kind.weight() > 0));
    }

    @ParameterizedTest
    @CsvSource({"server --mtu=1279, the MTU must be 1280 to 9000", "network --wireguard --ipv6, leave out --ipv6"})
    void impossibleLinksAreAUsageError(final String args, final String error) {
        final ChaosRun run = ChaosRun.of(("chaos " + args).split(" "));
        assertEquals(2, run.exitCode());
        assertTrue(run.err().contains(error), run::toString);
    }

    @Test
    void aPatternMatchesWholePartsOfAName() {
        assertEquals(
                "[kill/sequencer, kill/gateway, kill/follower, kill/proxy, split/gateway]",
                Faults.select("--only", List.of("split/gateway", "kill"), ALL).toString());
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
        assertTrue(run.err().contains("no such name: --only kill/learner"), run::toString);
    }
}
