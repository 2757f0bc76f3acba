package io.fencegate.core.lease;

import io.fencegate.core.lease.order.PooledName;
import io.fencegate.core.lease.order.TokenSequence;

/**
 * The resources whose last lease was released as settled, each with the mark that its holder sent. The table is fixed,
 * and a name replaces any other that has its slot. Snapshots omit it, because a missing mark only costs an open.
 *
 * <p>Not thread-safe.
 */
final class SettledNames {
    private static final int SLOT_BITS = 15;

    private final PooledName[] names = new PooledName[1 << SLOT_BITS];
    private final long[] releasedTokens = new long[1 << SLOT_BITS];
    private final long[] marks = new long[1 << SLOT_BITS];
    private final TokenSequence tokens;

    SettledNames(final TokenSequence tokens) {
        this.tokens = tokens;
    }

    void add(final PooledName name, final long token, final long mark) {
        final int slot = slotOf(name);
        if (names[slot] != null) {
            names[slot].release();
        }
        names[slot] = name.retain();
        releasedTokens[slot] = token;
        marks[slot] = mark;
    }

    /** Removes the entry of a resource that has just been granted. Returns the mark for that grant, or 0. */
    long take(final PooledName name) {
        final int slot = slotOf(name);
        if (names[slot] == null || names[slot].compareTo(name) != 0) {
            return 0;
        }
        names[slot].release();
        names[slot] = null;
        // Otherwise a grant that the log has lost may lie between the two tokens.
        return tokens.isSinceLastJump(releasedTokens[slot]) ? marks[slot] : 0;
    }

    private static int slotOf(final PooledName name) {
        return (int) (RecentEnds.hash(name, 0, name.capacity()) >>> Long.SIZE - SLOT_BITS);
    }
}
