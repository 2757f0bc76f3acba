package io.fencegate.verification.harness;

import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the checkers at the end of a run, and collects their counts and violations. Not thread-safe. */
public final class FinalCheck {
    /** The properties that every history with a journal must give the checkers facts for. */
    public static final List<Property> WRITES =
            List.of(Property.S1, Property.S2, Property.S3, Property.S4, Property.S5, Property.S6, Property.REFUSAL);

    /** The same for a workload that also uses resources as logs. */
    public static final List<Property> LOGS = Stream.concat(
                    WRITES.stream(), Stream.of(Property.S7, Property.S8, Property.S9))
            .toList();

    private final List<String> violations = new ArrayList<>();
    private final Map<String, Long> counts = new LinkedHashMap<>();

    /** Returns what has been found so far. */
    public List<String> violations() {
        return violations;
    }

    /** Adds a violation that was found elsewhere. */
    public void add(final String violation) {
        violations.add(violation);
    }

    /** Adds the checkers' findings in a history. */
    public void add(final History history, final Findings findings) {
        findings.violations().forEach(violation -> add(violation.toString()));
        final Map<String, Long> outcomes = history.events().stream()
                .filter(event -> event.kind() == EventKind.WRITE_ENDED)
                .collect(Collectors.groupingBy(Event::word, Collectors.counting()));
        count(
                "acknowledged",
                outcomes.getOrDefault(Verdict.ACCEPTED.name(), 0L)
                        + outcomes.getOrDefault(Verdict.DUPLICATE.name(), 0L));
        count("inDoubt", outcomes.getOrDefault(Words.IN_DOUBT, 0L) + outcomes.getOrDefault(Words.UNANSWERED, 0L));
        count("lost", findings.excusedCount(Property.S5) + findings.violatedCount(Property.S5));
        LOGS.forEach(property -> count("checked" + property, findings.checkedCount(property)));
    }

    /** Makes it a violation if nothing was checked for one of these properties. */
    public void requireChecked(final List<Property> properties) {
        properties.stream()
                .filter(property -> counts.getOrDefault("checked" + property, 0L) == 0)
                .forEach(property -> add("nothing was checked for " + property));
    }

    private void count(final String name, final long count) {
        counts.merge(name, count, Long::sum);
    }

    /** Appends the counts to a line of output, and returns that line. */
    public ResultLine appendTo(final ResultLine line) {
        counts.forEach(line::with);
        return line.with("violations", violations.size());
    }
}
