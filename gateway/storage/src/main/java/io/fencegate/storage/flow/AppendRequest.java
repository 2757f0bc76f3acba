package io.fencegate.storage.flow;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.storage.session.BatchHeader;
import org.agrona.DirectBuffer;

/**
 * One decoded part of a batch. The records' buffer is borrowed, and is valid only during the call that receives this
 * request.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class AppendRequest {
    /** More than the journal adds to a payload, in bytes. */
    private static final int RECORD_OVERHEAD_MAX = 2 * JournalLimits.APPENDED_FIXED_LENGTH;

    private final BatchHeader header = new BatchHeader();
    private final AppendRecords records = new AppendRecords();
    private int index;
    private int count;
    private int offset;
    private int length;

    /** Returns the mutable fields of the whole batch. */
    public BatchHeader header() {
        return header;
    }

    /**
     * Sets the part's records. Set the {@link #header()} first.
     *
     * @param index of the part's first record in the batch
     * @param buffer holds the part's {@link AppendRecords}
     * @return false unless the part is one or more whole records that lie within the batch
     */
    public boolean tryWrap(final int index, final DirectBuffer buffer, final int offset, final int length) {
        this.index = index;
        this.offset = offset;
        this.length = length;
        count = records.wrap(buffer, offset, length);
        return count > 0 && index >= 0 && count <= header.count() - index;
    }

    /**
     * Makes this a token's whole first batch, whose handle is not known yet.
     *
     * @return false unless the buffer holds one or more whole records
     */
    public boolean tryWrapFirst(
            final long token,
            final long offsetExpected,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final int total = records.wrap(buffer, offset, length);
        header.target(FenceTable.NO_HANDLE, token, 1, offsetExpected)
                .content(total, records.bodiesLength(), RecordFlags.NONE);
        return tryWrap(0, buffer, offset, length);
    }

    /** Returns whether the batch may need more room in the journal than the longest record does. */
    public boolean isLongerThanRecord() {
        return header.count() > 1
                && header.payloadLength() > JournalLimits.RECORD_LENGTH_MAX - header.count() * RECORD_OVERHEAD_MAX;
    }

    /** Returns the part's records, positioned before the first one. */
    AppendRecords records() {
        records.rewind();
        return records;
    }

    int index() {
        return index;
    }

    int count() {
        return count;
    }

    int payloadLength() {
        return records.bodiesLength();
    }

    /** Returns where the packed records start in their buffer. */
    int packedOffset() {
        return offset;
    }

    int packedLength() {
        return length;
    }

    boolean isFirst() {
        return index == 0;
    }

    boolean isLast() {
        return index + count == header.count();
    }
}
