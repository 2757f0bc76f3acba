package io.fencegate.verification.harness.load;

import io.fencegate.core.grant.Token;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.verification.history.Journals;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares a journal with the trackers of its writers: each acknowledged write is stored once, in order, at the reported
 * position and with the bytes sent, and no refused write is stored. Not thread-safe.
 */
public final class JournalComparison {
    private final Map<Long, Integer> indexByToken = new HashMap<>();
    private final Map<Integer, String> names = new HashMap<>();
    private final Map<String, Long> fences = new HashMap<>();
    private final List<WriteTracker> trackers;
    private final boolean writesSurvive;
    private final Set<String> shared;
    private final long[] sequences;
    private long floor;
    private long lost;
    private long repeated;
    private long altered;
    private long fencesLost;
    private String first;

    private JournalComparison(
            final List<WriteTracker> trackers, final boolean writesSurvive, final Set<String> shared) {
        this.shared = shared;
        this.trackers = trackers;
        this.writesSurvive = writesSurvive;
        sequences = new long[trackers.size()];
        for (int i = 0; i < sequences.length; i++) {
            indexByToken.put(trackers.get(i).grant().token(), i);
        }
    }

    /**
     * Compares the journal of a stopped or idle gateway with the workload that wrote it.
     *
     * @param writesSurvive whether acknowledged writes must survive the fault; otherwise a lost one is only counted
     */
    public static ComparisonResult of(final Path journal, final Workload workload, final boolean writesSurvive) {
        return new JournalComparison(workload.trackers(), writesSurvive, Set.of()).read(journal);
    }

    /**
     * Compares the journal of a stopped gateway with trackers whose acknowledged writes must all have survived.
     *
     * @param shared the resources that also have holders without a tracker, whose records the caller checks
     */
    public static ComparisonResult of(final Path journal, final List<WriteTracker> trackers, final Set<String> shared) {
        return new JournalComparison(trackers, true, shared).read(journal);
    }

    private ComparisonResult read(final Path journal) {
        final JournalReport report = JournalVerifier.verify(journal);
        if (!report.isIntact()) {
            violation("an audit finds a violation: " + report.violation().getMessage());
        }
        final long records = Journals.read(journal, this::onRecord);
        long acknowledged = 0;
        long inDoubt = 0;
        for (int i = 0; i < sequences.length; i++) {
            final WriteTracker tracker = trackers.get(i);
            acknowledged += tracker.acknowledged();
            inDoubt += tracker.inDoubt();
            findLostWrites(tracker, sequences[i]);
            findLostFence(tracker);
        }
        return new ComparisonResult(records, acknowledged, lost, repeated, altered, inDoubt, fencesLost, first);
    }

    private void onRecord(final RecordView record) {
        switch (record.kind()) {
            case FENCE_RAISED -> onFence(record);
            case WRITE_ACCEPTED -> onWrite(record);
            case GENERATION_STARTED -> floor = record.token();
            default -> {
                // No writer depends on the others.
            }
        }
    }

    private void onFence(final RecordView record) {
        final String name = Journals.nameOf(record);
        names.put(record.handle(), name);
        fences.merge(name, record.token(), Math::max);
    }

    private void onWrite(final RecordView record) {
        final int index = indexByToken.getOrDefault(record.token(), -1);
        final WriteTracker tracker = index >= 0 ? trackers.get(index) : null;
        if (tracker == null && shared.contains(names.getOrDefault(record.handle(), ""))) {
            return;
        }
        if (tracker == null || !tracker.grant().resource().equals(names.get(record.handle()))) {
            altered++;
            violation("a write that nobody offered: " + describe(record));
        } else if (record.sequence() <= sequences[index]) {
            repeated++;
            violation("a write stands there twice: " + describe(record));
        } else {
            sequences[index] = record.sequence();
            final String difference = difference(tracker, record);
            if (difference != null) {
                altered++;
                violation(difference + ": " + describe(record));
            }
        }
    }

    private String difference(final WriteTracker tracker, final RecordView record) {
        if (record.sequence() > tracker.sequences()) {
            return "a sequence that was never offered";
        }
        final long outcome = tracker.outcome(record.sequence());
        if (outcome == WriteTracker.REFUSED) {
            return "a write that was told refused";
        }
        final long number = record.isDeletion()
                ? WriteTracker.DELETION
                : tracker.payload().numberOf(record.bytes(), record.token());
        if (number != tracker.number(record.sequence())) {
            return "not the bytes that were sent";
        }
        // A duplicate of an older record is acknowledged without a position.
        if (outcome > 0
                && (WriteTracker.position(outcome) != record.position()
                        || WriteTracker.generation(outcome) != record.generation())) {
            return "told otherwise, generation=" + WriteTracker.generation(outcome) + " position="
                    + WriteTracker.position(outcome);
        }
        return null;
    }

    /** Counts the acknowledged writes after the last sequence that the journal has of a token. */
    private void findLostWrites(final WriteTracker tracker, final long sequenceLast) {
        for (long sequence = sequenceLast + 1; sequence <= tracker.sequences(); sequence++) {
            if (tracker.outcome(sequence) >= 0) {
                lost++;
                if (writesSurvive) {
                    violation("an acknowledged write is lost: " + tracker.grant() + " sequence=" + sequence
                            + " position=" + WriteTracker.position(tracker.outcome(sequence)));
                }
            }
        }
    }

    private void findLostFence(final WriteTracker tracker) {
        // Only power loss may replace a fence with a token floor above it.
        final boolean isBelowFloor = !writesSurvive && tracker.grant().token() < floor;
        if (tracker.isOpened()
                && !isBelowFloor
                && fences.getOrDefault(tracker.grant().resource(), 0L)
                        < tracker.grant().token()) {
            fencesLost++;
            violation("a fence that was told of is lost: " + tracker.grant());
        }
    }

    private void violation(final String problem) {
        if (first == null) {
            first = problem;
        }
    }

    private static String describe(final RecordView record) {
        return "generation=" + record.generation() + " position=" + record.position() + " handle=" + record.handle()
                + " token=" + Token.describe(record.token()) + " sequence=" + record.sequence();
    }
}
