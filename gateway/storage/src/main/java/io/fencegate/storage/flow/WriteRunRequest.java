package io.fencegate.storage.flow;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.WriteRequest;
import org.agrona.DirectBuffer;

/** A cursor over the writes of a {@code WriteRun}. It is reused for each message. Event loop only. */
public final class WriteRunRequest {
    private final AppendRecords records = new AppendRecords();
    private final WriteRequest write = new WriteRequest();
    private int handle;
    private long token;
    private long sequenceFirst;
    private int count;
    private int index;

    /** Sets the fields that the writes share, and the sequence of the first. */
    public WriteRunRequest header(final int handle, final long token, final long sequenceFirst) {
        this.handle = handle;
        this.token = token;
        this.sequenceFirst = sequenceFirst;
        return this;
    }

    /** Moves to the start of packed records. Returns false if their lengths do not add up, or their number is invalid. */
    public boolean tryWrap(final DirectBuffer buffer, final int offset, final int length) {
        count = records.wrap(buffer, offset, length);
        index = 0;
        return count >= 1 && count <= WireLimits.WRITE_RUN_COUNT_MAX;
    }

    /** Returns the number of writes that have been taken or skipped. */
    int index() {
        return index;
    }

    boolean hasNext() {
        return index < count;
    }

    void skip(final int writes) {
        for (int i = 0; i < writes && hasNext(); i++) {
            next();
        }
    }

    /** Returns the next write, which is valid until the next call. */
    WriteRequest next() {
        records.next();
        write.header(handle, token, sequenceFirst + index, records.payloadCrc())
                .payload(records.buffer(), records.payloadOffset(), records.payloadLength());
        index++;
        return write;
    }
}
