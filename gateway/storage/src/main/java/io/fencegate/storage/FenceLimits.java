package io.fencegate.storage;

import io.fencegate.codecs.WireLimits;

/**
 * The capacity of the fence table and the payload limit. The table's memory is allocated at start-up.
 *
 * <p>Immutable.
 *
 * @param resourcesMax the maximum number of resources, 1 to 2^30
 * @param nameBytesMax the total bytes available for resource names, at least 1
 * @param payloadLengthMax the maximum payload length in bytes, 1 to 65,536
 */
public record FenceLimits(int resourcesMax, long nameBytesMax, int payloadLengthMax) {
    /** The defaults: 131,072 resources, 4 MiB of names and payloads of up to 64 KiB. */
    public static final FenceLimits DEFAULT = new FenceLimits(1 << 17, 4L << 20, WireLimits.PAYLOAD_LENGTH_MAX);

    /**
     * Creates the limits.
     *
     * @param resourcesMax the maximum number of resources, 1 to 2^30
     * @param nameBytesMax the total bytes available for resource names, at least 1
     * @param payloadLengthMax the maximum payload length in bytes, 1 to 65,536
     * @throws IllegalArgumentException if a value is out of range
     */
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
}
