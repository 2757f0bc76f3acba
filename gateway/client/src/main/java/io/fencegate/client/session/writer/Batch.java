package io.fencegate.client.session.writer;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.grant.PayloadCrc;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records that the gateway accepts all or none, optionally only at a given offset. They are copied in their wire
 * format. A batch that a writer has queued must not be changed until it is removed from the window.
 *
 * <p>A reused batch allocates only to grow. Not thread-safe.
 */
public final class Batch implements Request {
    private final PayloadCrc payloadCrc = new PayloadCrc();
    private final UnsafeBuffer packed = new UnsafeBuffer(ArrayUtil.EMPTY_BYTE_ARRAY);
    private long offsetExpected = WireLimits.NO_OFFSET;
    private long length;
    private int packedLength;
    private int lengthLongest;
    private int count;
    private int flags;
    private int combinedCrc;

    /** Returns an unconditional batch of the given records. */
    public static Batch of(final List<byte[]> payloads) {
        return new Batch().addArrays(payloads);
    }

    /** Adds a copy of each array, up to the first that exceeds a limit. */
    public Batch addArrays(final List<byte[]> payloads) {
        final UnsafeBuffer view = new UnsafeBuffer();
        for (final byte[] payload : payloads) {
            view.wrap(Objects.requireNonNull(payload, "payload"));
            if (!add(view, 0, payload.length)) {
                break;
            }
        }
        return this;
    }

    /** Removes the records, the condition and the flags. */
    public Batch clear() {
        offsetExpected = WireLimits.NO_OFFSET;
        length = 0;
        packedLength = 0;
        lengthLongest = 0;
        count = 0;
        flags = RecordFlags.NONE;
        combinedCrc = 0;
        return this;
    }

    /** Sets the offset that the first record must get. */
    public Batch ifNext(final long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("an offset cannot be negative: offset=" + offset);
        }
        offsetExpected = offset;
        return this;
    }

    /** Sets the {@link RecordFlags} of every record. */
    public Batch flags(final int recordFlags) {
        if (!RecordFlags.isValid(recordFlags)) {
            throw new IllegalArgumentException("invalid record flags: flags=" + recordFlags);
        }
        flags = recordFlags;
        return this;
    }

    /**
     * Adds a copy of a record.
     *
     * @return false if the batch now exceeds a limit, so that every offer refuses it
     */
    public boolean add(final DirectBuffer buffer, final int offset, final int payloadLength) {
        buffer.boundsCheck(offset, payloadLength);
        count++;
        length += payloadLength;
        lengthLongest = Math.max(lengthLongest, payloadLength);
        if (exceeds(WireLimits.PAYLOAD_LENGTH_MAX)) {
            return false;
        }
        reserve(packedLength + AppendRecords.HEAD_LENGTH + payloadLength);
        // Of a copy, because a checksum of off-heap memory needs a JVM flag that applications do not have.
        final int copy = packedLength + AppendRecords.HEAD_LENGTH;
        packed.putBytes(copy, buffer, offset, payloadLength);
        final int crc = payloadCrc.compute(packed, copy, payloadLength);
        packedLength = AppendRecords.put(packed, packedLength, crc, packed, copy, payloadLength);
        combinedCrc = ~PayloadCrc.fold(~0, combinedCrc) ^ crc;
        return true;
    }

    /** Adds a copy of each whole buffer, up to the first that exceeds a limit. */
    public Batch addAll(final List<? extends DirectBuffer> payloads) {
        if (!(payloads instanceof RandomAccess)) {
            return addAll(List.copyOf(payloads));
        }
        boolean fits = true;
        for (int i = 0; i < payloads.size() && fits; i++) {
            fits = add(payloads.get(i), 0, payloads.get(i).capacity());
        }
        return this;
    }

    private void reserve(final int capacity) {
        if (capacity > packed.capacity()) {
            final int doubled = Math.min(2 * packed.capacity(), AppendRecords.LENGTH_MAX);
            packed.wrap(Arrays.copyOf(packed.byteArray(), Math.max(capacity, doubled)));
        }
    }

    /** Returns whether it has too many records or bytes, or a record that is longer than the given limit. */
    public boolean exceeds(final int payloadLengthMax) {
        return count > WireLimits.BATCH_COUNT_MAX
                || length > WireLimits.BATCH_LENGTH_MAX
                || lengthLongest > payloadLengthMax;
    }

    /** Returns the limit that it {@link #exceeds}, as {@code name=value} pairs. */
    public String excess(final int payloadLengthMax) {
        if (lengthLongest > payloadLengthMax) {
            return "length=" + lengthLongest + " payloadLengthMax=" + payloadLengthMax;
        }
        return count > WireLimits.BATCH_COUNT_MAX
                ? "exceeded=count batchCountMax=" + WireLimits.BATCH_COUNT_MAX
                : "exceeded=length batchLengthMax=" + WireLimits.BATCH_LENGTH_MAX;
    }

    @Override
    public int count() {
        return count;
    }

    /** Returns the bytes of all payloads. */
    public int length() {
        return (int) length;
    }

    /** Returns the offset that the first record must get, or {@link WireLimits#NO_OFFSET}. */
    public long offsetExpected() {
        return offsetExpected;
    }

    public int flags() {
        return flags;
    }

    /** Returns the records as {@link AppendRecords}, from index 0 to {@link #packedLength()}. */
    public DirectBuffer packed() {
        return packed;
    }

    public int packedLength() {
        return packedLength;
    }

    /**
     * Returns one checksum that stands for all records. A CRC is linear, so folding a zero for each record but the last
     * into a running CRC, and then this value, has the same result as folding each record's own checksum.
     */
    int combinedCrc() {
        return combinedCrc;
    }
}
