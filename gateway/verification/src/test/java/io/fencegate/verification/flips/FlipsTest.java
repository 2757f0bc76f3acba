package io.fencegate.verification.flips;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.TestForm;
import io.fencegate.verification.mutant.Patch;
import io.fencegate.verification.mutant.PatchedClasses;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The short form of {@code chaos flips}. */
@Tag("system")
class FlipsTest {
    private static final long SEED = 4711;
    private static final int PLACES = TestForm.IS_FULL ? 250 : 80;
    private static final String CHAIN = "io.fencegate.journal.recovery.RecordChain";

    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void eachDamageIsFoundOrHarmless() {
        final FlipsRun run = FlipsRun.of(PLACES, SEED);

        assertEquals(List.of(), run.broken());
        assertEquals(EnumSet.allOf(Damage.Kind.class), run.outcomes().keySet());
        final Set<DamageChecker.Outcome> seen = new HashSet<>();
        run.outcomes().values().forEach(counts -> seen.addAll(counts.keySet()));
        assertEquals(EnumSet.allOf(DamageChecker.Outcome.class), seen);
    }

    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    @Tag("full")
    void aRecoveryThatCutsBelowTheSyncedPositionIsFoundOut() throws ReflectiveOperationException {
        final PatchedClasses classes = new PatchedClasses(List.of(
                Patch.before(CHAIN, "judgeEnd", "{ this.syncedPosition = 0L; }"),
                Patch.body(CHAIN, "updateSyncedPosition", "{ }")));
        @SuppressWarnings("unchecked")
        final BiFunction<Integer, Long, List<String>> probe = (BiFunction<Integer, Long, List<String>>)
                classes.loadClass(FlipsProbe.class.getName()).getConstructor().newInstance();

        final List<String> broken = probe.apply(150, SEED);

        assertTrue(broken.stream().anyMatch(words -> words.contains("what was synced was cut")), broken::toString);
    }

    @Test
    @Tag("full")
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void eachDamageToASequencerNodeIsFoundOrHarmless() {
        final SequencerFlips run = SequencerFlips.of(40, SEED);

        assertEquals(List.of(), run.broken());
        assertFalse(run.rows().isEmpty());
    }
}
