package io.fencegate.storage.eventloop;

import io.aeron.AeronCounters;
import io.aeron.ExclusivePublication;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * How far a client has read its responses, from the media driver's counters: the subscriber position over IPC, and the
 * sender position, which the receiver's window limits, over UDP. The publication's limit is too coarse for this,
 * because it advances in steps that take a slow reader a long time.
 *
 * <p>One thread at a time; does not allocate.
 */
public final class ReadPosition {
    private static final int SESSION_ID_OFFSET = 8;
    private static final int STREAM_ID_OFFSET = 12;
    private static final int NOT_LOOKED_UP = Integer.MIN_VALUE;

    private final CountersReader counters;
    private final ExclusivePublication responses;
    private int counterId = NOT_LOOKED_UP;

    /** Creates a reader for a connected publication. The counter is looked up on first use. */
    public ReadPosition(final CountersReader counters, final ExclusivePublication responses) {
        this.counters = counters;
        this.responses = responses;
    }

    /** Returns the position in bytes, or {@link Long#MAX_VALUE} if the reader is gone. */
    public long get() {
        if (counterId == NOT_LOOKED_UP) {
            counterId = find();
        }
        return counterId == CountersReader.NULL_COUNTER_ID
                        || counters.getCounterState(counterId) != CountersReader.RECORD_ALLOCATED
                ? Long.MAX_VALUE
                : counters.getCounterValue(counterId);
    }

    private int find() {
        final int typeId = responses.channel().startsWith("aeron:ipc")
                ? AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID
                : AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID;
        final AtomicBuffer metaData = counters.metaDataBuffer();
        for (int id = 0; id <= counters.maxCounterId(); id++) {
            final int key = CountersReader.metaDataOffset(id) + CountersReader.KEY_OFFSET;
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                    && counters.getCounterTypeId(id) == typeId
                    && metaData.getInt(key + SESSION_ID_OFFSET) == responses.sessionId()
                    && metaData.getInt(key + STREAM_ID_OFFSET) == responses.streamId()) {
                return id;
            }
        }
        return CountersReader.NULL_COUNTER_ID;
    }
}
