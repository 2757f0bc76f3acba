package io.fencegate.core.lease.order;

import io.fencegate.core.lease.command.DecodedCommand;
import org.agrona.DirectBuffer;

/**
 * A pool of name buffers in a few size classes, so it cannot fragment. It allocates only when more names of a class are
 * in use than ever before, and never frees memory.
 *
 * <p>Not thread-safe.
 */
public final class NamePool {
    private static final int[] SLOT_LENGTHS = {32, 64, 128};

    private final PooledName[] free = new PooledName[SLOT_LENGTHS.length];

    /** Copies a command's name into a pooled buffer, whose reference count is 0. */
    public PooledName copy(final DecodedCommand command) {
        return copy(command.nameBuffer(), command.nameOffset(), command.nameLength());
    }

    /**
     * Copies a name into a pooled buffer, whose reference count is 0.
     *
     * @throws IllegalArgumentException if it is longer than 128 bytes
     */
    public PooledName copy(final DirectBuffer buffer, final int offset, final int length) {
        final int sizeClass = sizeClassOf(length);
        final PooledName pooled = free[sizeClass];
        final PooledName name;
        if (pooled == null) {
            name = new PooledName(this, SLOT_LENGTHS[sizeClass]);
        } else {
            name = pooled;
            free[sizeClass] = pooled.nextFree();
            pooled.nextFree(null);
        }
        name.resize(length).putBytes(0, buffer, offset, length);
        return name;
    }

    /** Takes back a name that has no references left. */
    void recycle(final PooledName name) {
        final int sizeClass = sizeClassOf(name.slotLength());
        name.nextFree(free[sizeClass]);
        free[sizeClass] = name;
    }

    private static int sizeClassOf(final int length) {
        for (int i = 0; i < SLOT_LENGTHS.length; i++) {
            if (length <= SLOT_LENGTHS[i]) {
                return i;
            }
        }
        throw new IllegalArgumentException("the resource name is too long: length=" + length);
    }
}
