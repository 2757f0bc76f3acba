package io.fencegate.app.backup;

import io.fencegate.assembly.restore.SequencerRules;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Chooses the sequencer's rules for a new backup: those just read, or the previous backup's. Not thread-safe. */
final class RulesBackup {
    /** Which rules a backup has. */
    enum Origin {
        /** The sequencer's current ones. */
        CURRENT,
        /** Some or all are those of an earlier backup. */
        PREVIOUS,
        /** None. */
        MISSING;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String RULES = "the sequencer's access rules and limits";

    private final Optional<SequencerRules> current;
    private final String failure;
    private Origin origin;
    private String warning;

    private RulesBackup(final Optional<SequencerRules> current, final String failure) {
        this.current = current;
        this.failure = failure;
    }

    static RulesBackup of(final SequencerRules current) {
        return new RulesBackup(Optional.of(current), null);
    }

    /** For rules that could not be read; {@code failure} says why, and what to do. */
    static RulesBackup failed(final String failure) {
        return new RulesBackup(Optional.empty(), failure);
    }

    /** Returns the lines for the new manifest, given those of the previous one. */
    List<String> choose(final List<String> previousLines) {
        final Optional<SequencerRules> previous = tryParse(previousLines);
        origin = Origin.PREVIOUS;
        if (current.isEmpty() && previousLines.isEmpty()) {
            origin = Origin.MISSING;
            warning = "the backup lacks " + RULES + ": " + failure;
            return List.of();
        }
        if (current.isEmpty()) {
            warning = "the backup has " + RULES + " of an earlier backup"
                    + previous.map(rules -> ", from " + rules.savedAt()).orElse("") + ": " + failure;
            return previousLines;
        }
        final SequencerRules now = current.get();
        final SequencerRules before = previous.orElse(now);
        // Otherwise a scheduled backup of a rebuilt sequencer would displace the rules that it is waiting for.
        final boolean isAccessLost = SequencerRules.isInitial(now.access())
                && now.access().revision() < before.access().revision();
        final boolean areLimitsLost = now.limits().isEmpty() && !before.limits().isEmpty();
        if (!isAccessLost && !areLimitsLost) {
            origin = Origin.CURRENT;
            return now.lines();
        }
        warning = "the sequencer has lost its " + (isAccessLost ? "access rules" : "limits")
                + ", as after a rebuild, so the backup keeps those from " + before.savedAt()
                + "; put them back with fencegate restore --rules-only, or give them up by choosing a new TARGET";
        return new SequencerRules(
                        before.savedAt(),
                        (isAccessLost ? before : now).access(),
                        (isAccessLost ? before : now).hasReadRight(),
                        (areLimitsLost ? before : now).limits())
                .lines();
    }

    /** Returns the result of {@link #choose}. */
    Origin origin() {
        return origin;
    }

    /** Returns why the backup lacks the current rules, after {@link #choose}. */
    Optional<String> warning() {
        return Optional.ofNullable(warning);
    }

    private static Optional<SequencerRules> tryParse(final List<String> lines) {
        try {
            return lines.isEmpty() ? Optional.empty() : Optional.of(SequencerRules.parse(lines));
        } catch (final IllegalArgumentException ofNewerRelease) {
            return Optional.empty();
        }
    }
}
