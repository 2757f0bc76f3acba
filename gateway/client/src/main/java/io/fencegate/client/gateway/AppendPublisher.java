package io.fencegate.client.gateway;

import io.fencegate.client.session.writer.Batch;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.wire.AppendEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends batches as {@code Append} messages. Once a batch's first part is sent, it keeps a copy of what back pressure
 * holds up, so that the batch is completed whatever becomes of its writer.
 *
 * <p>Used on the client's thread. It allocates only while that copy grows.
 */
final class AppendPublisher {
    private static final int RECORDS_LENGTH_OFFSET = WireLimits.APPEND_FIXED_LENGTH - Integer.BYTES;

    private final UnsafeBuffer fixed = new UnsafeBuffer(new byte[WireLimits.APPEND_FIXED_LENGTH]);
    private final AppendEncoder append = new AppendEncoder();
    private final AppendRecords records = new AppendRecords();
    private final ExpandableArrayBuffer rest = new ExpandableArrayBuffer();
    private final RequestStream publication;
    private final LongPredicate isSent;
    private final int partLengthMax;
    private int restStart;
    private int restEnd;
    private int index;

    /** {@code isSent} judges the result of each offer. */
    AppendPublisher(final RequestStream publication, final LongPredicate isSent) {
        this.publication = publication;
        this.isSent = isSent;
        partLengthMax = Math.min(WireLimits.MESSAGE_LENGTH_MAX, publication.maxMessageLength())
                - WireLimits.APPEND_FIXED_LENGTH;
        append.wrapAndApplyHeader(fixed, 0, new MessageHeaderEncoder());
        SchemaHistory.WIRE.stamp(fixed);
    }

    /** Returns the longest payload that fits a part. */
    int payloadLengthMax() {
        return partLengthMax - AppendRecords.HEAD_LENGTH;
    }

    /** Starts a batch, and returns false if nothing was sent. The previous one must be complete. */
    boolean offer(final int handle, final long token, final long sequence, final Batch batch) {
        append.token(token)
                .sequence(sequence)
                .offsetExpected(batch.offsetExpected())
                .handle(handle)
                .length(batch.length())
                .count(batch.count())
                .flags((short) batch.flags());
        index = 0;
        final int sentEnd = sendParts(batch.packed(), 0, batch.packedLength());
        if (sentEnd == 0) {
            return false;
        }
        restStart = 0;
        restEnd = batch.packedLength() - sentEnd;
        if (restEnd > 0) {
            rest.putBytes(0, batch.packed(), sentEnd, restEnd);
        }
        return true;
    }

    /** Whether parts of a batch are still to be sent. */
    boolean isIncomplete() {
        return restStart < restEnd;
    }

    /** Sends more parts of an incomplete batch, and returns whether there was room for any. */
    boolean resume() {
        final int before = restStart;
        restStart = sendParts(rest, restStart, restEnd);
        return restStart > before;
    }

    /** Sends records until the publication is full, and returns where the unsent ones start. */
    private int sendParts(final DirectBuffer packed, final int start, final int end) {
        int partStart = start;
        int length = 0;
        int count = 0;
        records.wrap(packed, start, end - start);
        while (records.next()) {
            final int recordLength = AppendRecords.HEAD_LENGTH + records.payloadLength();
            if (length + recordLength > partLengthMax) {
                if (!sendPart(packed, partStart, length, count)) {
                    return partStart;
                }
                partStart += length;
                length = 0;
                count = 0;
            }
            length += recordLength;
            count++;
        }
        return sendPart(packed, partStart, length, count) ? end : partStart;
    }

    private boolean sendPart(final DirectBuffer packed, final int start, final int length, final int count) {
        append.index(index);
        fixed.putInt(RECORDS_LENGTH_OFFSET, length, AppendEncoder.BYTE_ORDER);
        if (!isSent.test(publication.offer(fixed, fixed.capacity(), packed, start, length))) {
            return false;
        }
        index += count;
        return true;
    }
}
