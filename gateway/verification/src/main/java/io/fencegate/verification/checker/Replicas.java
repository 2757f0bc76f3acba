package io.fencegate.verification.checker;

import io.fencegate.journal.JournalHash;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalVerifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the journals of a gateway's members with each other. Not thread-safe. */
public final class Replicas {
    private final Map<String, JournalHash> destroyed = new LinkedHashMap<>();

    /** Notes a journal that a fault is about to destroy, so that its rebuild cannot hide a divergence. */
    public void beforeDestroying(final String name, final Path journal) {
        destroyed.put(
                name + " (loss " + (destroyed.size() + 1) + ")", JournalHash.ofLogical(journal, 1, Long.MAX_VALUE));
    }

    /** Returns the violations, unless the stopped members' journals are intact and equal, and continue each destroyed one. */
    public List<String> check(final List<Path> journals) {
        final List<String> violations = new ArrayList<>();
        final Map<Path, JournalHash> digests = new LinkedHashMap<>();
        for (final Path journal : journals) {
            final JournalReport report = JournalVerifier.verify(journal);
            if (report.isIntact()) {
                digests.put(journal, JournalHash.ofLogical(journal, 1, Long.MAX_VALUE));
            } else {
                violations.add("an audit of " + journal + " finds a violation: "
                        + report.violation().getMessage());
            }
        }
        if (Set.copyOf(digests.values()).size() > 1) {
            violations.add("the journals differ: " + digests);
        }
        destroyed.forEach((name, digest) -> {
            if (!digest.equals(JournalHash.ofLogical(journals.getFirst(), 1, digest.positionLast()))) {
                violations.add("a journal was not a prefix of the final one: " + name + " " + digest);
            }
        });
        return violations;
    }
}
