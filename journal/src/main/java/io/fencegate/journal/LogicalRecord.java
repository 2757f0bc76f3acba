package io.fencegate.journal;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.RecordHeadEncoder;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: the form of a record that is identical on all members of a replicated gateway and in their Raft log. The
 * synced position and the previous checksum are 0, and the checksum has no salt. That checksum is the record's
 * fingerprint.
 *
 * <p>Not thread-safe. Does not allocate.
 */
public final class LogicalRecord {
    private final UnsafeBuffer buffer =
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(JournalLimits.RECORD_LENGTH_MAX, Long.BYTES));
    private final MessageHeaderEncoder header = new MessageHeaderEncoder().wrap(buffer, 0);
    private final RecordHeadEncoder head = new RecordHeadEncoder().wrap(buffer, JournalLimits.HEADER_LENGTH);
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private int fingerprint;

    /** Creates an empty record. */
    public LogicalRecord() {}

    /**
     * Copies the logical content of a stored record.
     *
     * @param stored the record, which is not retained
     * @return this
     */
    public LogicalRecord of(final RecordView stored) {
        final int length = stored.encoded().capacity();
        buffer.putBytes(0, stored.encoded(), 0, length);
        head.syncedPosition(0).previousCrc(0);
        fingerprint = RecordAdapter.checksum(buffer, 0, length, 0);
        header.crc(Integer.toUnsignedLong(fingerprint));
        bytes.wrap(buffer, 0, length);
        return this;
    }

    /** {@return the fingerprint} */
    public int fingerprint() {
        return fingerprint;
    }

    /** {@return the encoded record, valid until the next call of {@link #of}} */
    public DirectBuffer bytes() {
        return bytes;
    }
}
