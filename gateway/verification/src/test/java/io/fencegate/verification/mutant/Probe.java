package io.fencegate.verification.mutant;

import io.fencegate.verification.simulator.plan.SimulationMode;
import io.fencegate.verification.simulator.seeds.CheckedRun;
import io.fencegate.verification.simulator.seeds.FailureReport;
import io.fencegate.verification.simulator.seeds.Shrinker;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Runs one seed with classes that may be patched. It uses only JDK types, because its caller has another class loader.
 * A request is the name of a {@link SimulationMode}, a space and a question.
 */
public final class Probe implements BiFunction<Long, String, List<String>> {
    /** Returns the property and the message of the first violation, or nothing if all properties hold. */
    static final String CHECK = "check";

    /** Returns the property, the message, the lengths of the full and the shrunk plan, and what that violates. */
    static final String SHRINK = "shrink";

    /** Returns the failure report that users see. */
    static final String REPORT = "report";

    private static final int SHRINK_RUNS_MAX = 40;

    /** Made by name, in a loader of its own. */
    public Probe() {}

    @Override
    public List<String> apply(final Long seed, final String request) {
        final String[] words = request.split(" ");
        final String question = words[1];
        final CheckedRun checked =
                CheckedRun.of(SimulationMode.valueOf(words[0]).plan(seed));
        if (checked.failure() == null) {
            return List.of();
        }
        final String property = checked.failure().property();
        final String sentence = checked.failure().sentence();
        return switch (question) {
            case CHECK -> List.of(property, sentence);
            case REPORT -> FailureReport.of(checked);
            case SHRINK -> {
                final CheckedRun shrunk = Shrinker.shrink(checked, SHRINK_RUNS_MAX);
                yield List.of(
                        property,
                        sentence,
                        length(checked),
                        length(shrunk),
                        shrunk.failure().property());
            }
            default -> throw new IllegalArgumentException("question=" + question);
        };
    }

    private static String length(final CheckedRun checked) {
        return String.valueOf(checked.outcome().plan().stimuli().size());
    }
}
