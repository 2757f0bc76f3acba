package io.fencegate.verification.simulator.replica;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.replica.log.LogAdapter;
import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** The off-heap buffers of one simulator thread. They hold nothing between runs, and are too costly to allocate in each. */
final class ThreadBuffers {
    private static final ThreadLocal<ThreadBuffers> OF_THREAD = ThreadLocal.withInitial(ThreadBuffers::new);
    private static final int RECORD_LENGTH_MAX = BitUtil.align(JournalLimits.RECORD_LENGTH_MAX, Long.BYTES);

    private final LogAdapter log = new LogAdapter();
    private final UnsafeBuffer record = allocate(RECORD_LENGTH_MAX);
    private final UnsafeBuffer[] proposals = new UnsafeBuffer[ReplicaSettings.MEMBERS_MAX];

    private ThreadBuffers() {
        Arrays.setAll(proposals, member -> allocate(RECORD_LENGTH_MAX + ReplicaSettings.BUFFER_SLACK_MAX));
    }

    static ThreadBuffers get() {
        return OF_THREAD.get();
    }

    LogAdapter log() {
        return log;
    }

    /** Space to decode one record. */
    UnsafeBuffer record() {
        return record;
    }

    /** A leader's buffer of records on their way into the log. */
    UnsafeBuffer proposals(final int memberId, final int slack) {
        return new UnsafeBuffer(proposals[memberId], 0, RECORD_LENGTH_MAX + slack);
    }

    private static UnsafeBuffer allocate(final int length) {
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(length, Long.BYTES));
    }
}
