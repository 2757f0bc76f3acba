package io.fencegate.journal.chain;

import java.util.Arrays;

/**
 * A reusable node of the tree. At level 0 it is the hash of one record, and at each higher level that of four nodes. It
 * covers 4^level positions, and the last of them is a multiple of that number.
 *
 * <p>Not thread-safe.
 */
final class Node {
    static final int HASH_LENGTH = 32;
    static final int CHILDREN = 4;
    static final int LEVEL_MAX = 30;

    final byte[] hash = new byte[HASH_LENGTH];
    int level;
    long last;

    /** Returns the number of positions that a node of a level covers. */
    static long span(final int level) {
        return 1L << 2 * level;
    }

    long first() {
        return last - span(level) + 1;
    }

    void set(final Node other) {
        System.arraycopy(other.hash, 0, hash, 0, HASH_LENGTH);
        level = other.level;
        last = other.last;
    }

    boolean isSame(final Node other) {
        return last == other.last && level == other.level && Arrays.equals(hash, other.hash);
    }
}
