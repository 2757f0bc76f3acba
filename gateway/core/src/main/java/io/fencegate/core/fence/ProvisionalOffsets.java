package io.fencegate.core.fence;

import java.util.Arrays;

/**
 * The lowest readable offset of each resource whose early history a member has lost, from before its journal had
 * offsets. A leader needs them to assign the offsets, and then they are dropped. Not thread-safe.
 */
final class ProvisionalOffsets {
    private long[] trimmedByHandle = new long[0];

    long trimmed(final int handle) {
        return handle < trimmedByHandle.length ? trimmedByHandle[handle] : 0;
    }

    /** Allocates unless the offset is 0, or the handle has had another. */
    void trimmed(final int handle, final long offset) {
        if (offset == trimmed(handle)) {
            return;
        }
        if (handle >= trimmedByHandle.length) {
            trimmedByHandle = Arrays.copyOf(trimmedByHandle, Math.max(handle + 1, 2 * trimmedByHandle.length));
        }
        trimmedByHandle[handle] = offset;
    }

    ProvisionalOffsets copy() {
        final ProvisionalOffsets copy = new ProvisionalOffsets();
        copy.trimmedByHandle = trimmedByHandle.clone();
        return copy;
    }
}
