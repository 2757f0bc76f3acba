package io.fencegate.journal.index.segment;

import org.agrona.DirectBuffer;

/**
 * The keys under which the index lists changes of a handle's name or sender. A reclaim's key is its handle. A raised
 * fence's key is a negative hash of its name, which other names may share. Fences and reopens also have a key by handle.
 */
public final class BindingKeys {
    private static final int FNV_BASIS = 0x811C9DC5;
    private static final int FNV_PRIME = 0x01000193;

    /** Above all handles. */
    private static final int OPEN_BIT = 1 << 30;

    private BindingKeys() {}

    static int ofOpens(final int handle) {
        return handle | OPEN_BIT;
    }

    /** Returns the 32-bit FNV-1a hash of the buffer's bytes, with the top bit set. */
    public static int ofName(final DirectBuffer name) {
        int hash = FNV_BASIS;
        for (int i = 0; i < name.capacity(); i++) {
            hash = (hash ^ name.getByte(i) & 0xFF) * FNV_PRIME;
        }
        return hash | Integer.MIN_VALUE;
    }
}
