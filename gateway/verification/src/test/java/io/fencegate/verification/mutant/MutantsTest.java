package io.fencegate.verification.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each mutant violates the expected property, and the same seeds pass without it. The results are written to {@code
 * target/mutants.md}.
 */
@Tag("system")
class MutantsTest {
    private static final List<Finding> FINDINGS = new ArrayList<>();
    private static final Set<String> SOUND = new HashSet<>();
    private static final BiFunction<Long, String, List<String>> SHIPPED = probe(new PatchedClasses(List.of()));

    static Stream<Mutant> faults() {
        return Stream.of(
                        Mutants.ALL,
                        ReplicationMutants.ALL,
                        LogMutants.ALL,
                        RegistryMutants.ALL,
                        ResizeMutants.ALL,
                        SettledMutants.ALL,
                        SequencerLossMutants.ALL,
                        CheckInMutants.ALL,
                        CheckInMutants.OF_MEMBERS)
                .flatMap(List::stream);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    @Tag("full")
    void isFoundByThePropertyThatItBreaks(final Mutant mutant) {
        final PatchedClasses classes = new PatchedClasses(mutant.patches());
        final BiFunction<Long, String, List<String>> patched = probe(classes);

        final List<String> others = new ArrayList<>();
        final long seed = firstBroken(mutant, patched, others);

        assertEquals(List.of(), classes.unplanted(), "a class that no world needs");
        final List<String> response = patched.apply(seed, mutant.ask(Probe.SHRINK));
        final Finding finding = new Finding(
                mutant,
                response.get(0),
                response.get(1),
                seed,
                Integer.parseInt(response.get(2)),
                Integer.parseInt(response.get(3)),
                others);
        FINDINGS.add(finding);
        assertEquals(mutant.property(), finding.property(), finding.sentence());
        assertEquals(mutant.property(), response.get(4), "what the shrunk list breaks");
        assertTrue(finding.shrunk() <= finding.whole(), () -> "longer than the whole: " + finding);
        for (long sound = mutant.from(); sound <= seed; sound++) {
            if (SOUND.add(mutant.ask(Probe.CHECK) + sound)) {
                assertEquals(
                        List.of(), SHIPPED.apply(sound, mutant.ask(Probe.CHECK)), "without the fault, seed " + sound);
            }
        }
    }

    /** The first seed that breaks the named property; others that break another one first are counted. */
    private static long firstBroken(
            final Mutant mutant, final BiFunction<Long, String, List<String>> patched, final List<String> others) {
        for (long seed = mutant.from(); seed < mutant.from() + mutant.bound(); seed++) {
            final List<String> response = patched.apply(seed, mutant.ask(Probe.CHECK));
            if (!response.isEmpty() && response.get(0).equals(mutant.property())) {
                return seed;
            }
            others.addAll(response.isEmpty() ? List.of() : response.subList(0, 1));
        }
        return fail("not found within " + mutant.bound() + " seeds from " + mutant.from() + ": " + mutant.name()
                + " others=" + others);
    }

    /** The default build runs only a sample of the faults, so a change of the code could outdate the others unnoticed. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("allFaults")
    void fitsTheShippedClasses(final Mutant mutant) throws ClassNotFoundException {
        final PatchedClasses classes = new PatchedClasses(mutant.patches());

        for (final Patch patch : mutant.patches()) {
            // Initializing a class makes the JVM verify its patched bytecode.
            Class.forName(patch.className(), true, classes);
        }

        assertEquals(List.of(), classes.unplanted());
    }

    static Stream<Mutant> allFaults() {
        return Stream.of(
                        Mutants.ALL,
                        ReplicationMutants.ALL,
                        LogMutants.ALL,
                        RegistryMutants.ALL,
                        ResizeMutants.ALL,
                        SettledMutants.ALL,
                        SequencerLossMutants.ALL,
                        CheckInMutants.ALL,
                        CheckInMutants.OF_MEMBERS)
                .flatMap(List::stream);
    }

    /** It is refused before any simulation runs, so it cannot pass for a detected fault. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("unfitPatches")
    void aPatchThatFitsNothingIsRefused(final Patch unfit) {
        final AssertionError refusal = assertThrows(AssertionError.class, () -> new PatchedClasses(List.of(unfit)));

        assertTrue(refusal.getMessage().startsWith("the patch does not fit: "), refusal::getMessage);
        assertTrue(refusal.getMessage().contains(unfit.toString()), refusal::getMessage);
    }

    static List<Patch> unfitPatches() {
        final String table = "io.fencegate.core.fence.OffHeapFenceTable";
        return List.of(
                Patch.body(table + "Missing", "close", "{ }"),
                Patch.body(table, "noSuchMethod", "{ }"),
                Patch.before(table, "raise", "{ size = 0; }"),
                Patch.body(table, "close", "{ noSuchField = 0; }"),
                Patch.call(table, "noSuchMethod", "OffHeapRegion.close", "{ }"),
                Patch.call(table, "close", "OffHeapRegion.noSuchMethod", "{ }"));
    }

    @AfterAll
    static void writeTable() throws IOException {
        final Path table = Path.of("target", "mutants.md");
        Files.createDirectories(table.getParent());
        Files.write(table, Finding.table(FINDINGS));
    }

    /** A probe among the classes of a loader. */
    @SuppressWarnings("unchecked")
    static BiFunction<Long, String, List<String>> probe(final PatchedClasses classes) {
        try {
            return (BiFunction<Long, String, List<String>>)
                    classes.loadClass(Probe.class.getName()).getConstructor().newInstance();
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("no probe among the patched classes", e);
        }
    }
}
