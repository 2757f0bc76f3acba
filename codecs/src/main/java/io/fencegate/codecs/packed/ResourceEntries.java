package io.fencegate.codecs.packed;

import io.fencegate.codecs.WireLimits;
import org.agrona.DirectBuffer;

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
    public static final class Encoder extends EntryEncoder<Encoder> {
        @Override
        Encoder self() {
            return this;
        }

        public Encoder offsetFirst(final long value) {
            return putLong(OFFSET_FIRST, value);
        }

        public Encoder offsetNext(final long value) {
            return putLong(OFFSET_NEXT, value);
        }

        public Encoder bytes(final long value) {
            return putLong(BYTES, value);
        }

        public Encoder fenceToken(final long value) {
            return putLong(FENCE_TOKEN, value);
        }

        public Encoder timestampNs(final long value) {
            return putLong(TIMESTAMP_NS, value);
        }

        public Encoder isKept(final boolean value) {
            return putByte(IS_KEPT, value ? 1 : 0);
        }

        /** Completes the entry, and returns the offset after it. */
        public int name(final DirectBuffer source, final int offset, final int length) {
            return putBody(HEAD_LENGTH, source, offset, length);
        }
    }
}
