package io.fencegate.verification.harness.workload;

import io.fencegate.journal.JournalHash;
import io.fencegate.journal.LogicalHash;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.fact.Calls;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.checker.fact.Scene;
import io.fencegate.verification.checker.grant.Forgery;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.load.ComparisonResult;
import io.fencegate.verification.harness.load.JournalComparison;
import io.fencegate.verification.harness.load.WriteLedger;
import io.fencegate.verification.history.History;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Judges a finished run by its history and the journals of its stopped gateway members. Not thread-safe. */
public final class FinalCheck {
    private static final List<Property> REQUIRED =
            List.of(Property.S1, Property.S2, Property.S3, Property.S4, Property.S5, Property.S6, Property.REFUSAL);
    private static final List<Property> OF_LOGS = List.of(Property.S7, Property.S8, Property.S9);

    private final List<String> violations;
    private final ResultLine summary;

    /** Creates a check that adds what it finds to a list of violations, and its counts to a line of output. */
    public FinalCheck(final List<String> violations, final ResultLine summary) {
        this.violations = violations;
        this.summary = summary;
    }

    /**
     * Runs the checkers.
     *
     * @param history the calls of all clients
     * @param sealed the part of it for which S6 can be checked, if the history itself is not sealed; otherwise null
     * @param isComplete whether it includes a journal; a property for which nothing was checked is then a violation
     */
    public void history(final History history, final History sealed, final boolean isComplete) {
        final Findings findings = Properties.check(history);
        if (sealed != null) {
            Calls.tell(sealed, List.of(new Forgery(Scene.of(sealed), findings)));
        }
        findings.violations().forEach(violation -> violations.add(violation.toString()));
        for (final Property property :
                Stream.concat(REQUIRED.stream(), OF_LOGS.stream()).toList()) {
            summary.with("checked" + property, findings.checkedCount(property));
            if (isComplete && findings.checkedCount(property) == 0) {
                violations.add("nothing was checked for " + property);
            }
        }
    }

    /** Returns the safety properties for which a history gave the checkers nothing to check. */
    public static List<Property> unchecked(final Findings findings) {
        return REQUIRED.stream()
                .filter(property -> findings.checkedCount(property) == 0)
                .toList();
    }

    /** Looks up every acknowledged write in every journal, and compares the journals with each other. */
    public void journals(final Map<String, Path> journals, final List<WriteLedger> ledgers) {
        final Map<String, JournalHash> digests = new TreeMap<>();
        ComparisonResult worst = null;
        for (final String member : journals.keySet()) {
            final ComparisonResult result = JournalComparison.of(journals.get(member), ledgers, LogWorkload.LOGS);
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
    public void destroyedJournals(final Map<String, JournalHash> destroyed, final Path journal) {
        destroyed.forEach((name, digest) -> {
            if (!digest.equals(LogicalHash.of(journal, 1, digest.positionLast()))) {
                violations.add("a journal was not a prefix of the final one: " + name + " " + digest);
            }
        });
    }
}
