package io.fencegate.verification.simulator.replica;

import io.fencegate.replica.log.ReplicaSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A member's Raft directory: log, terms and snapshots. All of it is synced. A position is a number of entries.
 *
 * <p>One thread.
 */
final class RaftLog {
    private final List<Snapshot> snapshots = new ArrayList<>();

    /** Messages share this list, so it only grows. Purged entries stay in it, but are not applied or sent. */
    private List<RaftEntry> entries = new ArrayList<>();

    private int start;
    private long term;
    private long voteTerm;

    /** An encoded {@link ReplicaSnapshot} and its log position. */
    record Snapshot(int position, DirectBuffer bytes) {}

    RaftLog() {
        snapshots.add(new Snapshot(0, ReplicaSnapshot.NONE.encode()));
    }

    /** What a member without a log copies: the newest snapshot, and the entries from there to {@code end}. */
    RaftLog copy(final int end, final long voteTermMin) {
        final RaftLog copy = new RaftLog();
        copy.entries.addAll(entries.subList(0, end));
        copy.snapshots.set(0, newestSnapshot());
        copy.start = newestSnapshot().position();
        copy.onTerm(term);
        copy.onVote(voteTermMin);
        return copy;
    }

    /** What a snapshot of the volume holds. */
    RaftLog duplicate() {
        final RaftLog copy = new RaftLog();
        copy.entries.addAll(entries);
        copy.snapshots.clear();
        copy.snapshots.addAll(snapshots);
        copy.start = start;
        copy.term = term;
        copy.voteTerm = voteTerm;
        return copy;
    }

    List<RaftEntry> entries() {
        return entries;
    }

    int start() {
        return start;
    }

    int end() {
        return entries.size();
    }

    /** The last term whose leader this member joined. */
    long term() {
        return term;
    }

    long voteTerm() {
        return voteTerm;
    }

    void onTerm(final long joinedTerm) {
        term = joinedTerm;
        onVote(joinedTerm);
    }

    void onVote(final long candidateTerm) {
        voteTerm = Math.max(voteTerm, candidateTerm);
    }

    boolean isNewerThan(final long otherTerm, final int otherEnd) {
        return term > otherTerm || term == otherTerm && end() > otherEnd;
    }

    void truncate(final int end) {
        entries = new ArrayList<>(entries.subList(0, end));
        snapshots.removeIf(snapshot -> snapshot.position() > end);
    }

    void addSnapshot(final int position, final DirectBuffer bytes) {
        snapshots.add(new Snapshot(position, bytes));
    }

    Snapshot newestSnapshot() {
        return snapshots.get(snapshots.size() - 1);
    }

    /** The position of the second-newest snapshot. */
    int purgeLimit() {
        return snapshots.get(Math.max(0, snapshots.size() - 2)).position();
    }

    /** Drops what precedes the last snapshot at or below the limit. Returns whether there was anything. */
    boolean purge(final int limit) {
        final int before = start;
        while (snapshots.size() > 1 && snapshots.get(1).position() <= limit) {
            snapshots.remove(0);
            start = snapshots.get(0).position();
        }
        return start > before;
    }
}
