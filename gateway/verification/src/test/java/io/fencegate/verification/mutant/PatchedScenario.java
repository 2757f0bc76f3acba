package io.fencegate.verification.mutant;

import java.util.List;
import java.util.function.Function;

/** Plays a scenario among classes of which some are changed, to see that it then complains. Any thread. */
public final class PatchedScenario {
    private PatchedScenario() {}

    /**
     * Plays it.
     *
     * @param scenario with a public constructor that takes nothing
     * @param argument of the scenario
     * @param patches all of which it has to meet
     * @return what it complains about
     */
    @SuppressWarnings("unchecked")
    public static List<String> play(
            final Class<? extends Function<String, List<String>>> scenario,
            final String argument,
            final List<Patch> patches) {
        final PatchedClasses classes = new PatchedClasses(patches);
        final Function<String, List<String>> patched;
        try {
            patched = (Function<String, List<String>>)
                    classes.loadClass(scenario.getName()).getConstructor().newInstance();
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("no scenario among the patched classes", e);
        }
        final List<String> complaints = patched.apply(argument);
        if (!classes.unplanted().isEmpty()) {
            throw new AssertionError("the mutant was not asked for anything: " + classes.unplanted());
        }
        return complaints;
    }
}
