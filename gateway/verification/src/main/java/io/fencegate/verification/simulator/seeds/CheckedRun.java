package io.fencegate.verification.simulator.seeds;

import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.checker.fact.Violation;
import io.fencegate.verification.checker.linear.Linearizability;
import io.fencegate.verification.checker.linear.Linearization;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.simulator.Outcome;
import io.fencegate.verification.simulator.Simulation;
import io.fencegate.verification.simulator.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A simulation run and the result of its checks. Immutable.
 *
 * @param outcome what the run recorded
 * @param findings of the checkers; null if the run ended in a broken state
 * @param failure the first violated property; null if all hold
 */
public record CheckedRun(Outcome outcome, Findings findings, Failure failure) {
    /** Name of the property that no process stops itself, no exception escapes, and nodes agree. */
    public static final String STATE = "STATE";

    private static final long BOUND_NS = 20_000_000_000L;
    private static final int CALLS_MAX = 14;

    /** Runs a plan and checks its history. */
    public static CheckedRun of(final Plan plan) {
        final Outcome outcome = Simulation.run(plan);
        final Findings findings = outcome.findings();
        if (outcome.broken() != null && findings.violations().isEmpty()) {
            return new CheckedRun(outcome, null, new Failure(STATE, outcome.broken(), List.of()));
        }
        if (plan.hasRollbacks()) {
            Properties.checkGrants(outcome.history(), findings);
        } else {
            Properties.check(outcome.history(), BOUND_NS, findings);
            linearize(outcome, findings);
        }
        if (findings.violations().isEmpty()) {
            return new CheckedRun(outcome, findings, null);
        }
        final Violation first = findings.violations().get(0);
        return new CheckedRun(
                outcome, findings, new Failure(first.property().name(), first.sentence(), first.events()));
    }

    /** Searches for a linearization only if a resource has few calls, because the search is exponential. */
    private static void linearize(final Outcome outcome, final Findings findings) {
        final Map<String, Integer> calls = new TreeMap<>();
        for (final Event event : outcome.history().events()) {
            if (event.kind() == EventKind.OPEN_CALLED
                    || event.kind() == EventKind.WRITE_CALLED
                    || event.kind() == EventKind.READ_CALLED) {
                calls.merge(event.resource(), 1, Integer::sum);
            }
        }
        calls.forEach((resource, count) -> {
            if (count <= CALLS_MAX) {
                final Linearization linearization = Linearizability.of(outcome.history(), resource);
                if (linearization.outcome() == Linearization.Outcome.NONE) {
                    final Violation violation = linearization.violation();
                    findings.violated(
                            Property.LINEARIZABILITY,
                            violation.sentence(),
                            violation.events().toArray(new Event[0]));
                } else if (linearization.outcome() == Linearization.Outcome.FOUND) {
                    findings.checked(Property.LINEARIZABILITY);
                }
            }
        });
    }

    /** {@return the number of checks that were made of a property} */
    public long checked(final Property property) {
        return findings == null ? 0 : findings.checkedCount(property);
    }
}
