package io.fencegate.client.gateway;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.WriteRunEncoder;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Collects consecutive writes of one writer in a {@code WriteRun} of at most one frame, and sends it.
 *
 * <p>Used on the client's thread. It allocates its buffer at the first write.
 */
final class WriteRunPublisher {
    private static final int LENGTH_OFFSET = WireLimits.HEADER_LENGTH + WriteRunEncoder.BLOCK_LENGTH;
    private static final int FIXED_LENGTH = LENGTH_OFFSET + WriteRunEncoder.recordsHeaderLength();

    private final UnsafeBuffer message = new UnsafeBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WriteRunEncoder run = new WriteRunEncoder();
    private final RequestStream publication;
    private final LongPredicate isSent;
    private final int lengthMax;
    private int handle;
    private long token;
    private long sequenceNext;
    private int count;
    private int end;

    /** {@code isSent} is given the result of each offer. */
    WriteRunPublisher(final RequestStream publication, final LongPredicate isSent) {
        this.publication = publication;
        this.isSent = isSent;
        lengthMax = publication.maxPayloadLength();
    }

    /** Returns whether two payloads of this length fit a run. */
    boolean isShort(final int length) {
        return length <= (lengthMax - FIXED_LENGTH) / 2 - AppendRecords.HEAD_LENGTH;
    }

    /**
     * Adds a {@linkplain #isShort short} write. If it cannot join the collected writes, they are sent first.
     *
     * @return false if they could not be sent, so that nothing was added
     */
    boolean tryAdd(
            final int writeHandle,
            final long writeToken,
            final long sequence,
            final int payloadCrc,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        final boolean joins = writeHandle == handle
                && writeToken == token
                && sequence == sequenceNext
                && count < WireLimits.WRITE_RUN_COUNT_MAX
                && end + AppendRecords.HEAD_LENGTH + length <= lengthMax;
        if (!joins && !flush()) {
            return false;
        }
        if (count == 0) {
            begin(writeHandle, writeToken, sequence);
        }
        end = AppendRecords.put(message, end, payloadCrc, payload, offset, length);
        sequenceNext = sequence + 1;
        count++;
        return true;
    }

    private void begin(final int writeHandle, final long writeToken, final long sequence) {
        if (message.capacity() == 0) {
            message.wrap(new byte[lengthMax]);
        }
        handle = writeHandle;
        token = writeToken;
        end = FIXED_LENGTH;
        run.wrapAndApplyHeader(message, 0, header)
                .token(token)
                .sequence(sequence)
                .handle(handle);
        SchemaHistory.WIRE.stamp(message);
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Sends the collected writes, and returns whether none is left. */
    boolean flush() {
        if (count > 0) {
            message.putInt(LENGTH_OFFSET, end - FIXED_LENGTH, WriteRunEncoder.BYTE_ORDER);
            if (isSent.test(publication.offer(message, end))) {
                count = 0;
            }
        }
        return count == 0;
    }
}
