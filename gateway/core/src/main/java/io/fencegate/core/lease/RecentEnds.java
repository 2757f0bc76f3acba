package io.fencegate.core.lease;

import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.lease.command.DecodedCommand;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/**
 * When leases ended, in a fixed table that is indexed by a hash of the name. Each slot has the latest end of any of its
 * names, so a collision makes a result less precise, but never hides an end. It affects no verdict.
 *
 * <p>Times are stored as the leader's wall-clock time, because log time stops while there is no lease or no leader.
 *
 * <p>Does not allocate when a lease ends. Not thread-safe.
 */
final class RecentEnds {
    private static final int SLOT_BITS = 13;
    private static final long NO_NAME = 0;

    /** Long before any timestamp, and far enough from the limit to be subtracted from one. */
    private static final long NEVER = Long.MIN_VALUE / 4;

    private final long[] endsMs = new long[1 << SLOT_BITS];

    /** The hash of the name for which a slot's time is exact. */
    private final long[] names = new long[1 << SLOT_BITS];

    /** The wall-clock time minus the log time of the current log entry. */
    private long offsetMs;

    RecentEnds() {
        forgetUntil(NEVER);
    }

    void onClock(final long timestampMs, final long logTimeMs) {
        offsetMs = timestampMs - logTimeMs;
    }

    /** Assumes that a lease of any resource may have ended at this time. */
    void forgetUntil(final long timestampMs) {
        Arrays.fill(endsMs, timestampMs);
        Arrays.fill(names, NO_NAME);
    }

    /** The log time may be before that of an earlier call, because an expiry is noticed after its deadline. */
    void add(final DirectBuffer name, final long endMs, final boolean isExact) {
        final long hash = hash(name, 0, name.capacity());
        final int slot = slotOf(hash);
        if (endMs + offsetMs >= endsMs[slot]) {
            endsMs[slot] = endMs + offsetMs;
            names[slot] = isExact ? hash : NO_NAME;
        }
    }

    LastEnd of(final DecodedCommand command, final long logTimeMs) {
        final long hash = hash(command.nameBuffer(), command.nameOffset(), command.nameLength());
        final long agoMs = logTimeMs + offsetMs - endsMs[slotOf(hash)];
        // An end lies in the future if the clock was set back.
        return new LastEnd(Math.max(0, agoMs), agoMs >= 0 && names[slotOf(hash)] == hash);
    }

    private static int slotOf(final long hash) {
        return (int) (hash >>> Long.SIZE - SLOT_BITS);
    }

    /** Never {@link #NO_NAME}. Multiplying by an odd constant moves every byte into the upper bits. */
    static long hash(final DirectBuffer name, final int offset, final int length) {
        long hash = length;
        for (int i = 0; i < length; i++) {
            hash = (Long.rotateLeft(hash, 23) ^ name.getByte(offset + i) & 0xFF) * 0x9E37_79B9_7F4A_7C15L;
        }
        return hash | 1;
    }
}
