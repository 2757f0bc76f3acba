package io.fencegate.storage;

import io.fencegate.codecs.WireLimits;
import io.fencegate.core.fence.OffHeapFenceTable;

/**
 * The capacity of the fence table and the payload limit. The table's memory becomes resident as it is used.
 *
 * <p>Immutable.
 *
 * @param resourcesMax the maximum number of resources, 1 to 2^30
 * @param nameBytesMax the total bytes available for resource names, at least 1
 * @param payloadLengthMax the maximum payload length in bytes, 1 to 65,536
 * @param isAutomatic whether nobody has chosen {@code resourcesMax}. Idle fences are then reclaimed once there are
 *     65,536, and a journal with more resources still opens.
 */
public record FenceLimits(int resourcesMax, long nameBytesMax, int payloadLengthMax, boolean isAutomatic) {
    /** An automatic table keeps this many idle fences, and is never smaller. */
    public static final int IDLE_MAX = 1 << 16;

    /** The defaults: 131,072 resources, 4 MiB of names and payloads of up to 64 KiB. */
    public static final FenceLimits DEFAULT = new FenceLimits(1 << 17, 4L << 20, WireLimits.PAYLOAD_LENGTH_MAX);

    /** Validates the values. */
    public FenceLimits {
        if (resourcesMax < 1 || resourcesMax > 1 << 30 || nameBytesMax < 1) {
            throw new IllegalArgumentException("out of range: resourcesMax=" + resourcesMax + " nameBytesMax="
                    + nameBytesMax + "; both must be positive, and resourcesMax at most 2^30");
        }
        if (payloadLengthMax < 1 || payloadLengthMax > WireLimits.PAYLOAD_LENGTH_MAX) {
            throw new IllegalArgumentException("out of range: payloadLengthMax=" + payloadLengthMax + " min=1 max="
                    + WireLimits.PAYLOAD_LENGTH_MAX);
        }
    }

    /**
     * Creates limits that the operator has chosen.
     *
     * @param resourcesMax the maximum number of resources, 1 to 2^30
     * @param nameBytesMax the total bytes available for resource names, at least 1
     * @param payloadLengthMax the maximum payload length in bytes, 1 to 65,536
     * @throws IllegalArgumentException if a value is out of range
     */
    public FenceLimits(final int resourcesMax, final long nameBytesMax, final int payloadLengthMax) {
        this(resourcesMax, nameBytesMax, payloadLengthMax, false);
    }

    /**
     * Allocates an empty table with these limits.
     *
     * @param nameSeed random, and unknown to clients
     * @return the table, which the caller must close
     */
    public OffHeapFenceTable newTable(final long nameSeed) {
        final OffHeapFenceTable table = new OffHeapFenceTable(resourcesMax, nameBytesMax, payloadLengthMax, nameSeed);
        if (isAutomatic()) {
            table.idleMax(IDLE_MAX);
        }
        return table;
    }
}
