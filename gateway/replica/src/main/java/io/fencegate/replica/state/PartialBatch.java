package io.fencegate.replica.state;

import io.fencegate.journal.recovery.RecordView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds back the records of an atomic batch, which may span log entries, until the log has delivered the last one.
 *
 * <p>The service thread. Allocates only for a batch with more records or bytes than all before it.
 */
final class PartialBatch {
    private final UnsafeBuffer records = new UnsafeBuffer(new byte[0]);
    private final List<RecordView> views = new ArrayList<>();
    private int length;
    private int count;
    private int payloadLength;
    private int polled;

    /**
     * Takes the log's next record.
     *
     * @return the record itself if it stands alone, the first record of the batch that it completes, or else null
     * @throws IllegalStateException if it does not continue the records that are held
     */
    RecordView offer(final RecordView record) {
        if (count == 0 && record.batchCount() <= 1) {
            return record;
        }
        if (record.batchIndex() != count
                || count > 0 && record.batchCount() != views.get(0).batchCount()) {
            throw new IllegalStateException("the log holds a broken batch: position=" + record.position()
                    + " batchIndex=" + record.batchIndex() + " expected=" + count);
        }
        add(record);
        return record.isBatchEnd() ? poll() : null;
    }

    /** After {@link #offer} has returned a record, returns the next one of its batch, or null after the last. */
    RecordView poll() {
        if (polled == count) {
            clear();
            return null;
        }
        return views.get(polled++);
    }

    void clear() {
        length = 0;
        count = 0;
        payloadLength = 0;
        polled = 0;
    }

    /** Returns the number of records that are held. */
    int count() {
        return count;
    }

    int payloadLength() {
        return payloadLength;
    }

    int lastFingerprint() {
        return views.get(count - 1).crc();
    }

    /** Returns a copy of the records that are held, end to end. */
    DirectBuffer copy() {
        return new UnsafeBuffer(Arrays.copyOf(records.byteArray(), length));
    }

    private void add(final RecordView record) {
        final int recordLength = record.encoded().capacity();
        if (length + recordLength > records.capacity()) {
            // The earlier views still point into the old array, which has the same bytes.
            final int capacity = BitUtil.findNextPositivePowerOfTwo(length + recordLength);
            records.wrap(Arrays.copyOf(records.byteArray(), capacity));
        }
        if (count == views.size()) {
            views.add(new RecordView());
        }
        records.putBytes(length, record.encoded(), 0, recordLength);
        views.get(count++)
                .accepted(records, length, recordLength, record.bytes().capacity())
                .position(record.position(), record.syncedPosition())
                .timestampNs(record.timestampNs())
                .handle(record.handle())
                .grant(record.token(), 0, 0)
                .write(record.sequence(), record.payloadCrc())
                .chain(record.previousCrc(), record.crc(), record.crcComputed())
                .batch(record.batchIndex(), record.batchCount(), record.flags());
        length += recordLength;
        payloadLength += record.bytes().capacity();
    }
}
