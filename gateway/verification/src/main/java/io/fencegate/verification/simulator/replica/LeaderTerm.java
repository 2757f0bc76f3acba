package io.fencegate.verification.simulator.replica;

import io.fencegate.cluster.rules.HandOverRule;
import io.fencegate.cluster.rules.QuorumTracker;
import io.fencegate.verification.simulator.environment.FaultKind;
import java.util.Arrays;

/**
 * What a leader's consensus module knows about its followers. Aeron's commit position is modelled, and counts reports
 * of older terms as Aeron does. The confirmed position comes from the shipped {@link QuorumTracker}.
 *
 * <p>One thread.
 */
final class LeaderTerm {
    private final MemberContext context;
    private final QuorumTracker tracker;
    private final HandOverRule handOver;
    private final int memberId;
    private final long term;
    private final int[] reported;
    private final int[] reportedInTerm;
    private final long[] heardNs;

    LeaderTerm(final MemberContext context, final int memberId, final long term, final long nowNs) {
        this.context = context;
        this.memberId = memberId;
        this.term = term;
        final int members = context.settings().members();
        tracker = new QuorumTracker(memberId, members);
        handOver = new HandOverRule(members);
        tracker.onTerm(term);
        reported = new int[members];
        reportedInTerm = new int[members];
        heardNs = new long[members];
        Arrays.fill(reportedInTerm, -1);
        Arrays.fill(heardNs, nowNs);
    }

    HandOverRule handOver() {
        return handOver;
    }

    QuorumTracker tracker() {
        return tracker;
    }

    void onPosition(final int member, final long logTerm, final int logEnd, final long nowNs) {
        if (logTerm > term) {
            return;
        }
        heardNs[member] = nowNs;
        reported[member] = logEnd;
        if (logTerm == term) {
            reportedInTerm[member] = Math.max(reportedInTerm[member], logEnd);
        }
    }

    /** Returns the new commit position. */
    int commit(final int committed, final int logEnd, final boolean isLowOnSpace, final long nowNs) {
        onPosition(memberId, term, logEnd, nowNs);
        final int position = Math.max(committed, Math.min(logEnd, ofMajority(reported)));
        if (position > committed && isReady() && position > ofMajority(reportedInTerm)) {
            context.counters().count(FaultKind.COMMITTED_BY_OLD_TERM);
        }
        tracker.onConfirmation(memberId, term, term, position, isLowOnSpace);
        return position;
    }

    /** Whether a majority has joined this term. */
    boolean isReady() {
        return ofMajority(reportedInTerm) >= 0;
    }

    boolean hearsMajority(final long nowNs) {
        int heard = 0;
        for (final long atNs : heardNs) {
            heard += nowNs - atNs <= context.settings().leaderTimeoutNs() ? 1 : 0;
        }
        return heard >= context.settings().majority();
    }

    private int ofMajority(final int[] positions) {
        final int[] sorted = positions.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length - context.settings().majority()];
    }
}
