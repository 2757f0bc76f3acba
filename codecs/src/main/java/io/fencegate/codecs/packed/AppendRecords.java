package io.fencegate.codecs.packed;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.codecs.WireLimits;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The records of an {@code Append}.
 *
 * <pre>
 *   0  payloadCrc, int32
 *   4  payloadLength, int32
 *   8  payload
 * </pre>
 */
public final class AppendRecords extends PackedList {
    /** Length of an entry without its payload, in bytes. */
    public static final int HEAD_LENGTH = 8;

    /** Length of the entries of the longest batch, in bytes. */
    public static final int LENGTH_MAX = WireLimits.BATCH_LENGTH_MAX + WireLimits.BATCH_COUNT_MAX * HEAD_LENGTH;

    private static final int PAYLOAD_CRC = 0;

    public AppendRecords() {
        super(HEAD_LENGTH);
    }

    public int payloadCrc() {
        return intAt(PAYLOAD_CRC);
    }

    /** Returns where the payload starts in {@link #buffer}. */
    public int payloadOffset() {
        return bodyOffset();
    }

    public int payloadLength() {
        return bodyLength();
    }

    @Override
    boolean isBodyLength(final int length) {
        // A payload above the limit is not malformed: the gateway refuses it as too large.
        return true;
    }

    /** Writes one record at {@code at}, and returns the offset after it. */
    public static int put(
            final MutableDirectBuffer target,
            final int at,
            final int payloadCrc,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        target.putInt(at + PAYLOAD_CRC, payloadCrc, LITTLE_ENDIAN);
        return putBody(target, at + HEAD_LENGTH, payload, offset, length);
    }
}
