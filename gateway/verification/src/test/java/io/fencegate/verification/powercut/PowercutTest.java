package io.fencegate.verification.powercut;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.MountNamespace;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The short form of {@code chaos powercut}. */
@Tag("system")
@Tag("full")
@ExtendWith(SharedClassData.class)
class PowercutTest {
    private static final Pattern LOST = Pattern.compile("durability=(\\w+) .*acknowledged=(\\d+) .*lost=(\\d+)");

    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void atDiskNoAcknowledgedWriteIsLostAndNoFenceAnywhere() {
        final String obstacle = MountNamespace.obstacle();
        assumeTrue(
                obstacle == null, () -> "SKIPPED, no power was cut: this machine does not let us mount: " + obstacle);

        final ChaosRun run = ChaosRun.of("chaos", "powercut", "--cuts", "1", "--seed", "20");

        assertEquals(0, run.exitCode(), run::toString);
        final Matcher lost = LOST.matcher(run.out());
        assertTrue(lost.find(), run::toString);
        assertEquals("process", lost.group(1));
        assertTrue(Long.parseLong(lost.group(3)) > 0, () -> "nothing was lost at all: was there a power cut? " + run);
        assertTrue(lost.find(), run::toString);
        assertEquals("disk", lost.group(1));
        assertTrue(Long.parseLong(lost.group(2)) > 0, run::toString);
        assertEquals("0", lost.group(3));
        assertTrue(run.out().contains("ceilingHeadroom=4 durability=process"), run::toString);
        assertTrue(run.out().contains("ceilingHeadroom=0 durability=process"), run::toString);
    }
}
