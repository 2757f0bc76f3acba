package io.fencegate.verification.simulator.sequencer;

import java.util.ArrayList;
import java.util.List;

/** The resizes that a simulated sequencer has been asked for, and where its current log began and ended. One thread. */
final class ResizeTracker {
    private static final int NOT_RETIRED = Integer.MAX_VALUE;

    private final List<Request> requests = new ArrayList<>();
    private long wanted;
    private int members;
    private byte[] origin;
    private long termBase;
    private int retiredAt = NOT_RETIRED;
    private long retiredTerm;
    private long retiredNs;

    /** A plan, whose ID is its index plus 1. The pause is the time from the retirement to the new log. */
    private record Request(int members, long pauseNs) {}

    ResizeTracker(final int members) {
        this.members = members;
    }

    /** An earlier plan that a leader has already proposed may still win. */
    void request(final int count, final long pauseNs) {
        requests.add(new Request(count, pauseNs));
        wanted = requests.size();
    }

    /** Returns the plan that a leader is to propose, or 0. */
    long wanted() {
        return wanted;
    }

    /** Returns the number of nodes that vote, which are the first ones. */
    int members() {
        return members;
    }

    /** Returns the state with which the log begins, or null. */
    byte[] origin() {
        return origin;
    }

    /** The simulation counts terms through all logs. This returns the number that Raft gives to one of them. */
    long raftTermOf(final long term) {
        return term - termBase;
    }

    /** A node has applied the entry at a position, and is retired. */
    void onRetired(final int position, final long term, final long nowNs) {
        if (position < retiredAt) {
            retiredAt = position;
            retiredTerm = term;
            retiredNs = nowNs;
        }
    }

    /** Returns whether the service ignores the entry at a position. */
    boolean isIgnored(final int position) {
        return position > retiredAt;
    }

    void forgetAfter(final int kept) {
        retiredAt = kept < retiredAt ? NOT_RETIRED : retiredAt;
    }

    /** Every directory is lost, and the final state with them. */
    void forgetAll() {
        forgetAfter(0);
        origin = null;
        termBase = 0;
    }

    boolean isDue(final long plan, final long nowNs) {
        return nowNs - retiredNs >= requests.get((int) plan - 1).pauseNs();
    }

    /** Begins the next log, and returns the last term that counted in the old one. */
    long begin(final long plan, final byte[] state) {
        members = requests.get((int) plan - 1).members();
        origin = state;
        termBase = retiredTerm + 1;
        wanted = 0;
        forgetAfter(0);
        return retiredTerm;
    }
}
