package io.fencegate.replica.state;

import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds back the records of an atomic batch, which may span log entries, until the log has delivered the last one.
 *
 * <p>The service thread. Allocates only for a batch that is longer than all before it.
 */
final class PartialBatch {
    /** Off the heap, where checksums are computed. */
    private final UnsafeBuffer records = new UnsafeBuffer(0, 0);

    private final RecordAdapter adapter = new RecordAdapter();
    private final RecordView view = new RecordView();
    private int length;
    private int count;
    private int countWanted;
    private int payloadLength;
    private int lastFingerprint;
    private int polledLength;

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
        if (record.batchIndex() != count || count > 0 && record.batchCount() != countWanted) {
            throw new IllegalStateException("the log holds a broken batch: position=" + record.position()
                    + " batchIndex=" + record.batchIndex() + " expected=" + count);
        }
        add(record.encoded());
        countWanted = record.batchCount();
        payloadLength += record.bytes().capacity();
        lastFingerprint = record.crc();
        return ++count == countWanted ? poll() : null;
    }

    /** After {@link #offer} has returned a record, returns the next one of its batch, or null after the last. */
    RecordView poll() {
        if (polledLength == length) {
            clear();
            return null;
        }
        polledLength += adapter.decode(records, polledLength, length - polledLength, view);
        return view;
    }

    void clear() {
        length = 0;
        count = 0;
        payloadLength = 0;
        polledLength = 0;
    }

    /** Returns the number of records that are held. */
    int count() {
        return count;
    }

    int payloadLength() {
        return payloadLength;
    }

    int lastFingerprint() {
        return lastFingerprint;
    }

    /** Returns a copy of the records that are held, end to end. */
    DirectBuffer copy() {
        final byte[] bytes = new byte[length];
        if (length > 0) {
            records.getBytes(0, bytes);
        }
        return new UnsafeBuffer(bytes);
    }

    private void add(final DirectBuffer encoded) {
        final int lengthAfter = length + encoded.capacity();
        if (lengthAfter > records.capacity()) {
            final UnsafeBuffer larger = new UnsafeBuffer(
                    BufferUtil.allocateDirectAligned(BitUtil.findNextPositivePowerOfTwo(lengthAfter), Long.BYTES));
            if (length > 0) {
                larger.putBytes(0, records, 0, length);
            }
            records.wrap(larger);
        }
        records.putBytes(length, encoded, 0, encoded.capacity());
        length = lengthAfter;
    }
}
