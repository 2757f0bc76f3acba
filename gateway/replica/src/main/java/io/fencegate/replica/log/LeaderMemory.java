package io.fencegate.replica.log;

import io.fencegate.core.fence.OffHeapFenceTable;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What a member needs when it leads. It is allocated at start, so that an election cannot fail for lack of memory.
 *
 * @param fences the table that includes uncommitted records
 * @param records the buffer of records on their way into the log
 */
public record LeaderMemory(OffHeapFenceTable fences, UnsafeBuffer records) implements AutoCloseable {
    private static final int RECORDS_LENGTH = 2 << 20;

    /**
     * Allocates the memory.
     *
     * @param committed the member's own table
     * @return the memory, which the caller must close
     */
    public static LeaderMemory of(final OffHeapFenceTable committed) {
        return new LeaderMemory(
                committed.newTwin(), new UnsafeBuffer(BufferUtil.allocateDirectAligned(RECORDS_LENGTH, Long.BYTES)));
    }

    @Override
    public void close() {
        fences.close();
    }
}
