package io.fencegate.cluster.rules;

/**
 * The limits of a member's fence table. Immutable.
 *
 * @param resources the number of resources
 * @param nameBytes the total length of their names
 */
public record TableLimits(long resources, long nameBytes) {
    /** Returns the lower value of each limit. Allocates only if the result differs from both. */
    public TableLimits min(final TableLimits other) {
        if (resources <= other.resources && nameBytes <= other.nameBytes) {
            return this;
        }
        return other.resources <= resources && other.nameBytes <= nameBytes
                ? other
                : new TableLimits(Math.min(resources, other.resources), Math.min(nameBytes, other.nameBytes));
    }

    boolean is(final long otherResources, final long otherNameBytes) {
        return resources == otherResources && nameBytes == otherNameBytes;
    }
}
