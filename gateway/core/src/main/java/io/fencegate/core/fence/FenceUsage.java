package io.fencegate.core.fence;

/**
 * Internal: how much of a fence table is used, and the limits up to which it admits new names. A resource is
 * <em>stored</em> if it has a record or is marked as kept, so that its fence cannot be reclaimed.
 *
 * <p>The table's thread.
 */
public final class FenceUsage {
    private int resources;
    private long nameBytes;
    private int stored;
    private long storedNameBytes;
    private int resourcesMax;
    private long nameBytesMax;

    FenceUsage(final int resourcesMax, final long nameBytesMax) {
        limit(resourcesMax, nameBytesMax);
    }

    /** {@return the number of resources in the table} */
    public int resources() {
        return resources;
    }

    /** {@return the total length of their names} */
    public long nameBytes() {
        return nameBytes;
    }

    /** {@return the number of stored resources} */
    public int stored() {
        return stored;
    }

    /** {@return the total length of the stored resources' names} */
    public long storedNameBytes() {
        return storedNameBytes;
    }

    /** {@return the number of handles from which no new one is assigned} */
    public int resourcesMax() {
        return resourcesMax;
    }

    /** {@return the total length of names beyond which no new one is admitted} */
    public long nameBytesMax() {
        return nameBytesMax;
    }

    void limit(final int resourcesLimit, final long nameBytesLimit) {
        resourcesMax = resourcesLimit;
        nameBytesMax = nameBytesLimit;
    }

    /** Counts a resource in, with {@code change} 1, or out, with -1. */
    void count(final int change, final int nameLength, final boolean isStored) {
        resources += change;
        nameBytes += change * nameLength;
        if (isStored) {
            stored += change;
            storedNameBytes += change * nameLength;
        }
    }

    void copyFrom(final FenceUsage source) {
        limit(source.resourcesMax, source.nameBytesMax);
        resources = source.resources;
        nameBytes = source.nameBytes;
        stored = source.stored;
        storedNameBytes = source.storedNameBytes;
    }
}
