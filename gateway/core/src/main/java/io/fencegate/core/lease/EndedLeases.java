package io.fencegate.core.lease;

import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.lease.command.LeaseLimits;

/**
 * A ring buffer of how one client's latest leases ended, for the response to a late renewal or release. It allocates
 * when the first lease ends, and keeps that memory when the client's entry is reused.
 *
 * <p>Not thread-safe.
 */
final class EndedLeases {
    private static final int KEPT = LeaseLimits.ENDS_PER_CLIENT;

    private long[] tokens;
    private byte[] ends;
    private int size;
    private int oldest;

    void add(final long token, final LeaseEnd end) {
        if (tokens == null) {
            tokens = new long[KEPT];
            ends = new byte[KEPT];
        }
        final int slot = (oldest + size) % KEPT;
        tokens[slot] = token;
        ends[slot] = (byte) end.code();
        if (size < KEPT) {
            size++;
        } else {
            oldest = (oldest + 1) % KEPT;
        }
    }

    void clear() {
        size = 0;
        oldest = 0;
    }

    /** Returns how the lease with a token ended, or {@code UNKNOWN}. */
    LeaseEnd of(final long token) {
        for (int i = 0; i < size; i++) {
            if (tokens[i] == token) {
                return LeaseEnd.ofCode(ends[i]);
            }
        }
        return LeaseEnd.UNKNOWN;
    }

    /** Visits the entries, oldest first. */
    void visit(final LeaseStateVisitor visitor) {
        for (int i = 0; i < size; i++) {
            final int slot = (oldest + i) % KEPT;
            visitor.onEnded(tokens[slot], LeaseEnd.ofCode(ends[slot]));
        }
    }
}
