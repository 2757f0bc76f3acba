package io.fencegate.benchmarks.steps;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Verdict;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A fence table in which one session has opened every resource and written one record to each. That record's locator is
 * the handle to check next, so no check can begin before the last has ended. The writes have no payload, because its
 * checksum is another step. One thread.
 */
final class FenceWalk implements AutoCloseable {
    private static final long TOKEN = (1L << 40) | 1;
    private static final long CLIENT = 7;
    private static final long SESSION = 1;
    private static final int NAME_LENGTH = 24;
    private static final String NAME_HEAD = "resource-";

    private final FenceTable fences;
    private final WriteRequest write = new WriteRequest();
    private final RecordRef record = new RecordRef();

    /** Opens every resource. {@code successors} has the next handle for each. */
    public FenceWalk(final int[] successors) {
        fences = openAll(successors.length, 1);
        write.payload(new UnsafeBuffer(new byte[0]), 0, 0);
        for (int handle = 0; handle < successors.length; handle++) {
            fences.accepted(handle, TOKEN, 1, 0, record.set(1, handle + 1, successors[handle]));
        }
    }

    /** Returns a full table in which one session has opened every resource. The names have 24 bytes. */
    static OffHeapFenceTable openAll(final int resources, final int payloadLengthMax) {
        final OffHeapFenceTable table =
                new OffHeapFenceTable(resources, (long) resources * NAME_LENGTH, payloadLengthMax, 42);
        final UnsafeBuffer name = new UnsafeBuffer(new byte[NAME_LENGTH]);
        name.putStringWithoutLengthAscii(0, NAME_HEAD);
        final OpenRequest open = new OpenRequest().name(name, 0, NAME_LENGTH).grant(TOKEN, CLIENT, 0);
        for (int i = 0; i < resources; i++) {
            name.putNaturalPaddedIntAscii(NAME_HEAD.length(), NAME_LENGTH - NAME_HEAD.length(), i);
            table.opened(table.raise(open), TOKEN, CLIENT, SESSION);
        }
        return table;
    }

    /** Checks a resource's next write, which must be accepted, and returns the handle to check next. */
    int check(final int handle) {
        final Verdict verdict = fences.checkWrite(SESSION, write.header(handle, TOKEN, 2, 0), true);
        if (verdict != Verdict.ACCEPTED) {
            throw new WrongResponseException("handle=" + handle + " verdict=" + verdict);
        }
        fences.lastRecord(handle, record);
        return (int) record.locator();
    }

    /** Makes so many checks from a handle on, and returns the handle to check next. */
    int walk(final int handle, final int steps) {
        int next = handle;
        for (int i = 0; i < steps; i++) {
            next = check(next);
        }
        return next;
    }

    @Override
    public void close() {
        fences.close();
    }
}
