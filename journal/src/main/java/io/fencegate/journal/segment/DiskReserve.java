package io.fencegate.journal.segment;

/**
 * Internal: divides the disk reserve, so that a full disk still takes the records that free it.
 *
 * <pre>
 *   free space   0          fenceFloor     snapshotFloor                  length
 *                +--------------+---------------+----------------------------+-----------
 *                |  retention   | opens, trims, |      snapshot chunks       | all writes
 *                |              |   deletions   |                            |
 *                +--------------+---------------+----------------------------+-----------
 * </pre>
 *
 * <p>Each kind may also use the parts to its right.
 *
 * @param length of the reserve, in bytes
 * @param segmentLength the configured length of a segment, in bytes
 */
public record DiskReserve(long length, long segmentLength) {
    private static final int FENCE_DIVISOR = 4;

    /** Returns the free bytes below which the disk counts as full, because another segment would use the reserve. */
    public long writeFloor() {
        return length + segmentLength;
    }

    /** Returns the bytes that snapshot chunks leave free. */
    public long snapshotFloor() {
        return fenceFloor() + Math.max(0, length - fenceFloor()) / FENCE_DIVISOR;
    }

    /** Returns the bytes that all records leave free, for retention's copies and the other users of the disk. */
    public long fenceFloor() {
        return Math.max(length / 2, 2 * segmentLength);
    }
}
