package io.fencegate.client.takeover;

import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The reused memory for a replica's snapshots. A state saves and loads through blocking streams, so a replica that must
 * not wait for the gateway keeps the whole snapshot here. A longer one is streamed, and the replica then waits.
 */
final class SnapshotBuffer {
    private static final int HEAP_PARTS = 8;
    private static final int LENGTH_MAX = 1 << 30;

    private final MutableDirectBuffer bytes = new ExpandableArrayBuffer(0);

    MutableDirectBuffer bytes() {
        return bytes;
    }

    /** Returns how many bytes of a snapshot may be kept. A call that waits anyway needs only one chunk. */
    int lengthMax(final boolean waits) {
        return waits ? 0 : (int) Math.min(LENGTH_MAX, Runtime.getRuntime().maxMemory() / HEAP_PARTS);
    }
}
