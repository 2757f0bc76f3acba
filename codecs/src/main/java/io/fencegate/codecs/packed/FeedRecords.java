package io.fencegate.codecs.packed;

import io.fencegate.codecs.WireLimits;
import org.agrona.DirectBuffer;

/**
 * The entries of a {@code FeedFetched}. A name's length of 0 stands for the name and principal of the previous entry.
 *
 * <pre>
 *   0  position, int64
 *   8  offset, int64
 *  16  token, int64
 *  24  timestampNs, int64
 *  32  payloadCrc, int32
 *  36  flags, uint8
 *  37  nameLength, uint8
 *  38  principalLength, uint8
 *  39  length of the rest, int32
 *  43  name, principal, payload
 * </pre>
 */
public final class FeedRecords extends PackedList {
    /** Length of an entry without its name, principal and payload, in bytes. */
    public static final int HEAD_LENGTH = 43;

    /** Beside the {@link io.fencegate.codecs.RecordFlags}: more records of the same atomic batch follow. */
    public static final int BATCH_CONTINUES = 8;

    /** The entry is no record. It has the name and principal of one that leaves no room for them in a message. */
    public static final int WRITER_ONLY = 16;

    /** The record's principal is empty because the journal does not have it. */
    public static final int SENDER_UNKNOWN = 32;

    private static final int POSITION = 0;
    private static final int OFFSET = 8;
    private static final int TOKEN = 16;
    private static final int TIMESTAMP_NS = 24;
    private static final int PAYLOAD_CRC = 32;
    private static final int FLAGS = 36;
    private static final int NAME_LENGTH = 37;
    private static final int PRINCIPAL_LENGTH = 38;

    public FeedRecords() {
        super(HEAD_LENGTH);
    }

    public long position() {
        return longAt(POSITION);
    }

    /** Returns the record's offset in its resource, or -1 for a deletion. */
    public long offset() {
        return longAt(OFFSET);
    }

    public long token() {
        return longAt(TOKEN);
    }

    public long timestampNs() {
        return longAt(TIMESTAMP_NS);
    }

    public int payloadCrc() {
        return intAt(PAYLOAD_CRC);
    }

    /** Returns whether the entry has one of the flags in a mask. */
    public boolean hasFlag(final int mask) {
        return (unsignedByteAt(FLAGS) & mask) != 0;
    }

    /** Returns where the name starts in {@link #buffer}. The principal and the payload follow it. */
    public int nameOffset() {
        return bodyOffset();
    }

    public int nameLength() {
        return unsignedByteAt(NAME_LENGTH);
    }

    public int principalLength() {
        return unsignedByteAt(PRINCIPAL_LENGTH);
    }

    /** Returns the payload's length, which is negative if the entry is malformed. */
    public int payloadLength() {
        return bodyLength() - nameLength() - principalLength();
    }

    @Override
    boolean isBodyLength(final int length) {
        return length <= WireLimits.MESSAGE_LENGTH_MAX;
    }

    /** Writes one entry: {@link #wrap}, every field, and last {@link #body}. A reusable flyweight. */
    public static final class Encoder extends EntryEncoder<Encoder> {
        @Override
        Encoder self() {
            return this;
        }

        public Encoder position(final long value) {
            return putLong(POSITION, value);
        }

        public Encoder offset(final long value) {
            return putLong(OFFSET, value);
        }

        public Encoder token(final long value) {
            return putLong(TOKEN, value);
        }

        public Encoder timestampNs(final long value) {
            return putLong(TIMESTAMP_NS, value);
        }

        public Encoder payloadCrc(final int value) {
            return putInt(PAYLOAD_CRC, value);
        }

        public Encoder flags(final int value) {
            return putByte(FLAGS, value);
        }

        /** Completes the entry with three parts that fill their buffers, and returns the offset after it. */
        public int body(final DirectBuffer name, final DirectBuffer principal, final DirectBuffer payload) {
            putByte(NAME_LENGTH, name.capacity());
            putByte(PRINCIPAL_LENGTH, principal.capacity());
            putInt(HEAD_LENGTH - Integer.BYTES, name.capacity() + principal.capacity() + payload.capacity());
            return entryOffset() + putBytes(putBytes(putBytes(HEAD_LENGTH, name), principal), payload);
        }
    }
}
