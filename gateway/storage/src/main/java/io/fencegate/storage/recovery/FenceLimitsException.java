package io.fencegate.storage.recovery;

import io.fencegate.core.fence.OffHeapFenceTable;

/**
 * Thrown at start-up when the journal's fences do not fit in the fence table. A start discards no fences,
 * so raise the gateway's fence limits.
 */
public final class FenceLimitsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FenceLimitsException(
            final String directory, final int resources, final long nameBytes, final OffHeapFenceTable fences) {
        super("the journal's fences do not fit in the configured fence table: directory=" + directory + " resources="
                + resources + " resourcesMax=" + fences.capacity() + " nameBytes=" + nameBytes + " nameBytesMax="
                + fences.nameBytesMax());
    }
}
