package io.fencegate.codecs.packed;

import io.fencegate.codecs.WireLimits;
import org.agrona.DirectBuffer;

/**
 * The records of a {@code Fetched}, at consecutive offsets.
 *
 * <pre>
 *   0  token, int64
 *   8  sequence, int64
 *  16  generation, int64
 *  24  position, int64
 *  32  timestampNs, int64
 *  40  batchIndex, uint16
 *  42  batchCount, uint16
 *  44  flags, uint8
 *  45  payloadCrc, int32
 *  49  payloadLength, int32
 *  53  payload
 * </pre>
 */
public final class FetchedRecords extends PackedList {
    /** Length of an entry without its payload, in bytes. */
    public static final int HEAD_LENGTH = 53;

    private static final int TOKEN = 0;
    private static final int SEQUENCE = 8;
    private static final int GENERATION = 16;
    private static final int POSITION = 24;
    private static final int TIMESTAMP_NS = 32;
    private static final int BATCH_INDEX = 40;
    private static final int BATCH_COUNT = 42;
    private static final int FLAGS = 44;
    private static final int PAYLOAD_CRC = 45;

    public FetchedRecords() {
        super(HEAD_LENGTH);
    }

    public long token() {
        return longAt(TOKEN);
    }

    public long sequence() {
        return longAt(SEQUENCE);
    }

    public long generation() {
        return longAt(GENERATION);
    }

    public long position() {
        return longAt(POSITION);
    }

    /** Returns the time of the append by the gateway's clock, in nanoseconds since the epoch. */
    public long timestampNs() {
        return longAt(TIMESTAMP_NS);
    }

    /** Returns the record's index in its batch, from 0. */
    public int batchIndex() {
        return unsignedShortAt(BATCH_INDEX);
    }

    /** Returns the number of records in the batch; 1 for a plain write. */
    public int batchCount() {
        return unsignedShortAt(BATCH_COUNT);
    }

    /** Returns the {@link io.fencegate.codecs.RecordFlags}. */
    public int flags() {
        return unsignedByteAt(FLAGS);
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
        return length <= WireLimits.PAYLOAD_LENGTH_MAX;
    }

    /** Writes one entry: {@link #wrap}, every field, and last {@link #payload}. A reusable flyweight. */
    public static final class Encoder extends EntryEncoder<Encoder> {
        @Override
        Encoder self() {
            return this;
        }

        public Encoder token(final long value) {
            return putLong(TOKEN, value);
        }

        public Encoder sequence(final long value) {
            return putLong(SEQUENCE, value);
        }

        public Encoder generation(final long value) {
            return putLong(GENERATION, value);
        }

        public Encoder position(final long value) {
            return putLong(POSITION, value);
        }

        public Encoder timestampNs(final long value) {
            return putLong(TIMESTAMP_NS, value);
        }

        public Encoder batchIndex(final int value) {
            return putShort(BATCH_INDEX, value);
        }

        public Encoder batchCount(final int value) {
            return putShort(BATCH_COUNT, value);
        }

        public Encoder flags(final int value) {
            return putByte(FLAGS, value);
        }

        public Encoder payloadCrc(final int value) {
            return putInt(PAYLOAD_CRC, value);
        }

        /** Completes the entry, and returns the offset after it. */
        public int payload(final DirectBuffer source, final int offset, final int length) {
            return putBody(HEAD_LENGTH, source, offset, length);
        }
    }
}
