package io.fencegate.verification.network;

import io.fencegate.journal.JournalHash;
import io.fencegate.journal.LogicalHash;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.load.ComparisonResult;
import io.fencegate.verification.harness.load.JournalComparison;
import io.fencegate.verification.harness.load.WriteLedger;
import io.fencegate.verification.history.History;
import io.fencegate.verification.network.host.Member;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Judges a finished run by its history and the journals of its stopped gateway members. Not thread-safe. */
public final class FinalCheck {
    private static final List<Property> REQUIRED =
            List.of(Property.S1, Property.S2, Property.S3, Property.S4, Property.S5, Property.S6, Property.REFUSAL);

    private final List<String> violations;
    private final ResultLine summary;

    /** Creates a check that adds what it finds to a list of violations, and its counts to a line of output. */
    FinalCheck(final List<String> violations, final ResultLine summary) {
        this.violations = violations;
        this.summary = summary;
    }

    /** Runs the checkers. A property for which nothing was checked is a violation if the history includes a journal. */
    void history(final History history, final boolean hasJournal) {
        final Findings findings = Properties.check(history);
        findings.violations().forEach(violation -> violations.add(violation.toString()));
        REQUIRED.forEach(property -> summary.with("checked" + property, findings.checkedCount(property)));
        if (hasJournal) {
            unchecked(findings).forEach(property -> violations.add("nothing was checked for " + property));
        }
    }

    /** Returns the safety properties for which a history gave the checkers nothing to check. */
    public static List<Property> unchecked(final Findings findings) {
        return REQUIRED.stream()
                .filter(property -> findings.checkedCount(property) == 0)
                .toList();
    }

    /** Looks up every acknowledged write in every journal, and compares the journals with each other. */
    void journals(final List<Member> members, final List<WriteLedger> ledgers) {
        final Map<String, JournalHash> digests = new TreeMap<>();
        ComparisonResult worst = null;
        for (final Member member : members) {
            final ComparisonResult result = JournalComparison.of(member.journal(), ledgers);
            if (!result.isKept()) {
                violations.add(member + ": " + result.first());
            }
            worst = worst == null || !result.isKept() ? result : worst;
            digests.put(member.toString(), LogicalHash.of(member.journal(), 1, Long.MAX_VALUE));
        }
        final long distinct = digests.values().stream().distinct().count();
        worst.appendTo(summary).with("journals", members.size()).with("distinctDigests", distinct);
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
