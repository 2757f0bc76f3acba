package io.fencegate.journal;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.RecordHeadEncoder;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** One record that is being changed for another journal. Not thread-safe. Does not allocate. */
final class RecordCopy {
    private final UnsafeBuffer buffer =
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(JournalLimits.RECORD_LENGTH_MAX, Long.BYTES));
    private final MessageHeaderEncoder header = new MessageHeaderEncoder().wrap(buffer, 0);
    private final RecordHeadEncoder head = new RecordHeadEncoder().wrap(buffer, JournalLimits.HEADER_LENGTH);
    private final RecordEncoder encoder = new RecordEncoder().wrap(buffer, 0);
    private final Refusal placeholder = new Refusal().request(RecordView.PLACEHOLDER_VERDICT_CODE, 0, 0, 0);
    private final RecordAdapter adapter = new RecordAdapter();
    private final RecordView view = new RecordView();
    private int length;

    /** Becomes a record with another handle. */
    RecordCopy of(final RecordView record, final int handle) {
        length = record.encoded().capacity();
        buffer.putBytes(0, record.encoded(), 0, length);
        head.handle(handle);
        return this;
    }

    /** Becomes a placeholder, which has nothing of a record but its position and time. */
    RecordCopy placeholderFor(final RecordView record) {
        return encoded(encoderAt(record.position(), record.syncedPosition(), record.timestampNs())
                .encodeRefused(placeholder));
    }

    /** Returns the encoder for a new record. Pass its result to {@link #encoded}. */
    RecordEncoder encoderAt(final long position, final long syncedPosition, final long timestampNs) {
        return encoder.head(position, syncedPosition, timestampNs, 0);
    }

    RecordCopy encoded(final int encodedLength) {
        length = encodedLength;
        return this;
    }

    /** Sets both checksums, and returns the record's own. */
    int chain(final int previousCrc, final int salt) {
        head.previousCrc(Integer.toUnsignedLong(previousCrc));
        final int crc = RecordAdapter.checksum(buffer, 0, length, salt);
        header.crc(Integer.toUnsignedLong(crc));
        adapter.salt(salt);
        return crc;
    }

    /** Decodes the record. The view is valid until the next change. */
    RecordView view(final long generation, final long locator) {
        adapter.decode(buffer, 0, length, view);
        return view.found(generation, locator);
    }

    DirectBuffer bytes() {
        return buffer;
    }

    int length() {
        return length;
    }
}
