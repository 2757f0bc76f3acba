package io.fencegate.codecs.packed;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.codecs.WireLimits;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The entries of a {@code Resources}.
 *
 * <pre>
 *   0  offsetFirst, int64
 *   8  offsetNext, int64
 *  16  bytes, int64
 *  24  fenceToken, int64
 *  32  timestampNs, int64
 *  40  isKept, uint8
 *  41  nameLength, int32
 *  45  name
 * </pre>
 */
public final class ResourceEntries extends PackedList {
    /** Length of an entry without its name, in bytes. */
    public static final int HEAD_LENGTH = 45;

    private static final int OFFSET_FIRST = 0;
    private static final int OFFSET_NEXT = 8;
    private static final int BYTES = 16;
    private static final int FENCE_TOKEN = 24;
    private static final int TIMESTAMP_NS = 32;
    private static final int IS_KEPT = 40;
    private static final int NAME_LENGTH = 41;

    public ResourceEntries() {
        super(HEAD_LENGTH);
    }

    public long offsetFirst() {
        return longAt(OFFSET_FIRST);
    }

    public long offsetNext() {
        return longAt(OFFSET_NEXT);
    }

    /** Returns the bytes of stored payload from the first offset on. */
    public long bytes() {
        return longAt(BYTES);
    }

    public long fenceToken() {
        return longAt(FENCE_TOKEN);
    }

    /** Returns the time of the last write, in nanoseconds since the epoch. */
    public long timestampNs() {
        return longAt(TIMESTAMP_NS);
    }

    public boolean isKept() {
        return unsignedByteAt(IS_KEPT) != 0;
    }

    /** Returns where the name starts in {@link #buffer}. */
    public int nameOffset() {
        return bodyOffset();
    }

    public int nameLength() {
        return bodyLength();
    }

    @Override
    boolean isBodyLength(final int length) {
        return length >= WireLimits.NAME_LENGTH_MIN && length <= WireLimits.NAME_LENGTH_MAX;
    }

    /** Writes one entry: {@link #wrap}, every field, and last {@link #name}. A reusable flyweight. */
    public static final class Encoder {
        private MutableDirectBuffer buffer;
        private int entry;

        public Encoder wrap(final MutableDirectBuffer buffer, final int offset) {
            this.buffer = buffer;
            entry = offset;
            return this;
        }

        public Encoder offsetFirst(final long value) {
            buffer.putLong(entry + OFFSET_FIRST, value, LITTLE_ENDIAN);
            return this;
        }

        public Encoder offsetNext(final long value) {
            buffer.putLong(entry + OFFSET_NEXT, value, LITTLE_ENDIAN);
            return this;
        }

        public Encoder bytes(final long value) {
            buffer.putLong(entry + BYTES, value, LITTLE_ENDIAN);
            return this;
        }

        public Encoder fenceToken(final long value) {
            buffer.putLong(entry + FENCE_TOKEN, value, LITTLE_ENDIAN);
            return this;
        }

        public Encoder timestampNs(final long value) {
            buffer.putLong(entry + TIMESTAMP_NS, value, LITTLE_ENDIAN);
            return this;
        }

        public Encoder isKept(final boolean value) {
            buffer.putByte(entry + IS_KEPT, (byte) (value ? 1 : 0));
            return this;
        }

        /** Completes the entry, and returns the offset after it. */
        public int name(final DirectBuffer source, final int offset, final int length) {
            buffer.putInt(entry + NAME_LENGTH, length, LITTLE_ENDIAN);
            buffer.putBytes(entry + HEAD_LENGTH, source, offset, length);
            return entry + HEAD_LENGTH + length;
        }
    }
}
