package io.fencegate.replica.log;

import io.fencegate.core.fence.OffHeapFenceTable;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory that a member needs when it leads. It is allocated at start, and becomes resident as it is used.
 *
 * @param fences the table that includes uncommitted records
 * @param records the buffer of records that are not yet appended to the log
 */
public record LeaderMemory(OffHeapFenceTable fences, UnsafeBuffer records) implements AutoCloseable {
    private static final int RECORDS_LENGTH = 2 << 20;

    /** Allocates a table of the same size as the member's own, and the buffer. The caller must close the result. */
    public static LeaderMemory of(final OffHeapFenceTable committed) {
        return new LeaderMemory(
                committed.newEmptyCopy(),
                new UnsafeBuffer(BufferUtil.allocateDirectAligned(RECORDS_LENGTH, Long.BYTES)));
    }

    @Override
    public void close() {
        fences.close();
    }
}
