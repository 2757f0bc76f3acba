package io.fencegate.verification.amnesia;

import io.fencegate.verification.mutant.Patch;
import io.fencegate.verification.mutant.PatchedScenario;
import java.util.List;
import java.util.function.Function;

/**
 * The switch of the mutant: the same scenario among the classes that ship, or among classes of which one is changed so that
 * a token is a bare counter, which knows no term. Any thread.
 */
final class CounterTokenMutant {
    private static final String TOKENS = "io.fencegate.core.lease.order.TokenSequence";
    private static final List<Patch> PATCHES = List.of(
            Patch.body(TOKENS, "onTerm", "{ leadershipTermId = $1; }"),
            Patch.body(TOKENS, "next", "{ return ++serial; }"));

    private CounterTokenMutant() {}

    /** What a scenario complains about, among the classes that ship. */
    static List<String> off(final Function<String, List<String>> scenario, final String directory) {
        return scenario.apply(directory);
    }

    /** What it complains about where tokens are bare counters. */
    static List<String> on(final Class<? extends Function<String, List<String>>> scenario, final String directory) {
        return PatchedScenario.play(scenario, directory, PATCHES);
    }
}
