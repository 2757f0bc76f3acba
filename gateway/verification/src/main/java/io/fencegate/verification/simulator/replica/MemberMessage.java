package io.fencegate.verification.simulator.replica;

import java.util.List;

/** What members send each other. Immutable. */
sealed interface MemberMessage {
    /** A member has no leader. */
    record Canvass(int sender, long logTerm, int logEnd) implements MemberMessage {}

    /** A member is a candidate. */
    record VoteRequest(int sender, long term, long logTerm, int logEnd) implements MemberMessage {}

    /** A member votes for the receiver. */
    record Vote(int sender, long term) implements MemberMessage {}

    /** A leader's heartbeat, with its log from {@code start} to {@code end}. */
    record Append(int sender, long term, List<RaftEntry> entries, int start, int end, int committed)
            implements MemberMessage {
        /** Where the terms after the given one begin. */
        int endOf(final long logTerm) {
            int position = end;
            while (position > 0 && entries.get(position - 1).term() > logTerm) {
                position--;
            }
            return position;
        }
    }

    /** A member has voted in a later term, and does not join the leader of {@code term}. */
    record Refusal(int sender, long term, long voteTerm) implements MemberMessage {}

    /** The leader of {@code term} asks whether the receiver still follows it. */
    record Round(int sender, long term, long round) implements MemberMessage {}

    /** A follower's answer to a round. */
    record Answer(int sender, long logTerm, long voteTerm, long round) implements MemberMessage {}

    /** A follower's report to Aeron's leader, and its confirmation for the {@code QuorumTracker}. */
    record Report(
            int sender,
            long logTerm,
            int logEnd,
            long voteTerm,
            int confirmed,
            boolean isLowOnSpace,
            long syncNs,
            boolean answersRounds)
            implements MemberMessage {}
}
