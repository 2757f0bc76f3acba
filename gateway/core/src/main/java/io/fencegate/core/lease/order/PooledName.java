package io.fencegate.core.lease.order;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * A reference-counted resource name, shared by a lease and the cached requests for it. Its bytes do not change until
 * the last reference is released and it returns to its {@link NamePool}.
 *
 * <p>Only the pool writes to it. Not thread-safe.
 */
public final class PooledName extends UnsafeBuffer {
    private final NamePool pool;
    private final byte[] slot;
    private int referenceCount;
    private PooledName nextFree;

    PooledName(final NamePool pool, final int slotLength) {
        super(new byte[slotLength]);
        this.pool = pool;
        slot = byteArray();
    }

    /** Adds a reference, and returns this name. */
    public PooledName retain() {
        referenceCount++;
        return this;
    }

    /** Drops a reference. */
    public void release() {
        if (--referenceCount == 0) {
            pool.recycle(this);
        }
    }

    int slotLength() {
        return slot.length;
    }

    /** Limits the buffer's capacity to the name's length. */
    PooledName resize(final int length) {
        wrap(slot, 0, length);
        return this;
    }

    PooledName nextFree() {
        return nextFree;
    }

    void nextFree(final PooledName name) {
        nextFree = name;
    }
}
