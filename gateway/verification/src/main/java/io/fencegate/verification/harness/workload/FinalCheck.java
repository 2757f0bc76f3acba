package io.fencegate.verification.harness.workload;

import io.fencegate.journal.JournalHash;
import io.fencegate.journal.LogicalHash;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.fact.Calls;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.HistoryScope;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.checker.grant.Forgery;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.load.ComparisonResult;
import io.fencegate.verification.harness.load.JournalComparison;
import io.fencegate.verification.harness.load.WriteTracker;
import io.fencegate.verification.history.History;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks a run by its history and the journals of its stopped gateway members. Not thread-safe. */
public final class FinalCheck {
    private static final List<Property> REQUIRED =
            List.of(Property.S1, Property.S2, Property.S3, Property.S4, Property.S5, Property.S6, Property.REFUSAL);
    private static final List<Property> WITH_LOGS = Stream.concat(
                    REQUIRED.stream(), Stream.of(Property.S7, Property.S8, Property.S9))
            .toList();

    private final List<String> violations = new ArrayList<>();
    private final ResultLine summary;

    /** Creates a check that adds its counts to a line of output. */
    public FinalCheck(final ResultLine summary) {
        this.summary = summary;
    }

    /** Returns what the checks so far have found. */
    public List<String> violations() {
        return violations;
    }

    /**
     * Runs the checkers on a history with a journal. A property for which nothing was checked is a violation.
     *
     * @param history the calls of all clients
     * @param sealed the part of it for which S6 can be checked, or null to leave S6 out
     */
    public void history(final History history, final History sealed) {
        final Findings findings = Properties.check(history);
        final List<Property> required = new ArrayList<>(WITH_LOGS);
        if (sealed == null) {
            required.remove(Property.S6);
        } else {
            Calls.tell(sealed, List.of(new Forgery(HistoryScope.of(sealed), findings)));
        }
        report(findings, required);
        required.stream()
                .filter(property -> findings.checkedCount(property) == 0)
                .forEach(property -> violations.add("nothing was checked for " + property));
    }

    /** Runs the checkers on what the clients saw before a run was aborted. */
    public void abortedHistory(final History history) {
        report(Properties.check(history), WITH_LOGS);
    }

    private void report(final Findings findings, final List<Property> properties) {
        findings.violations().forEach(violation -> violations.add(violation.toString()));
        properties.forEach(property -> summary.with("checked" + property, findings.checkedCount(property)));
    }

    /** Returns the safety properties for which a history gave the checkers nothing to check. */
    public static List<Property> unchecked(final Findings findings) {
        return REQUIRED.stream()
                .filter(property -> findings.checkedCount(property) == 0)
                .toList();
    }

    /** Looks up every acknowledged write in every journal, and compares the journals with each other. */
    void journals(final Map<String, Path> journals, final List<WriteTracker> trackers, final Set<String> shared) {
        final Map<String, JournalHash> digests = new TreeMap<>();
        ComparisonResult worst = null;
        for (final String member : journals.keySet()) {
            final ComparisonResult result = JournalComparison.of(journals.get(member), trackers, shared);
            if (!result.isKept()) {
                violations.add(member + ": " + result.first());
            }
            worst = worst == null || !result.isKept() ? result : worst;
            digests.put(member, LogicalHash.of(journals.get(member), 1, Long.MAX_VALUE));
        }
        final long distinct = digests.values().stream().distinct().count();
        worst.appendTo(summary).with("journals", journals.size()).with("distinctDigests", distinct);
        if (distinct != 1) {
            violations.add("the journals differ: " + digests);
        }
    }

    /** Checks that journals which faults destroyed were prefixes of the final one, so that no rebuild hid a divergence. */
    void destroyedJournals(final Map<String, JournalHash> destroyed, final Path journal) {
        destroyed.forEach((name, digest) -> {
            if (!digest.equals(LogicalHash.of(journal, 1, digest.positionLast()))) {
                violations.add("a journal was not a prefix of the final one: " + name + " " + digest);
            }
        });
    }
}
