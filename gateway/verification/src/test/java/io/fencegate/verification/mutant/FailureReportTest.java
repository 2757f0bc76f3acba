package io.fencegate.verification.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** The report of a failed run has its seed, a shrunk list of stimuli and a timeline. */
class FailureReportTest {
    private static final Mutant FAULT = Mutants.ALL.get(0);

    @Test
    void theReportHasTheSeedTheShrunkListAndATimeline() {
        final BiFunction<Long, String, List<String>> patched = MutantsTest.probe(new PatchedClasses(FAULT.patches()));
        long seed = FAULT.from();
        while (!patched.apply(seed, FAULT.ask(Probe.CHECK)).contains(FAULT.property())) {
            seed++;
        }

        final List<String> response = patched.apply(seed, FAULT.ask(Probe.SHRINK));
        final int whole = Integer.parseInt(response.get(2));
        final int shrunk = Integer.parseInt(response.get(3));
        final List<String> report = patched.apply(seed, FAULT.ask(Probe.REPORT));
        final long stimuli =
                report.stream().filter(line -> line.contains(" who=")).count();

        assertEquals(FAULT.property(), response.get(0));
        assertEquals(FAULT.property(), response.get(4), "what the shrunk list breaks");
        assertTrue(shrunk * 2 < whole, () -> shrunk + " of " + whole);
        assertTrue(report.get(0).startsWith("seed " + seed + " violates " + FAULT.property() + ": "), report::toString);
        assertTrue(stimuli <= shrunk, () -> "told: " + stimuli + " shrunk sooner: " + shrunk);
        assertTrue(
                report.contains("steps needed to reproduce it (" + stimuli + " of " + whole + "):"), report::toString);
        assertTrue(report.stream().anyMatch(line -> line.startsWith("=>") && line.contains("open answered")));
        assertEquals("to repeat: ./fencegate verify --from " + seed + " --seeds 1", report.get(report.size() - 1));
    }
}
