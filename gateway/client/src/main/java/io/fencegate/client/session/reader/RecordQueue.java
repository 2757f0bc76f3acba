package io.fencegate.client.session.reader;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Verified records that wait for delivery. An added record becomes visible when its batch is committed. The accessors
 * refer to the record that {@link #next} has moved to, until another one is added.
 *
 * <pre>
 *   | delivered | ready | incomplete batch | free |
 *               head    committed          tail
 * </pre>
 *
 * <p>Not thread-safe. It allocates only to grow.
 */
public final class RecordQueue {
    /** In addition to the {@link io.fencegate.codecs.RecordFlags}: the chunk is part of a snapshot to load. */
    public static final int LOAD = 1 << 8;

    private static final int OFFSET = 0;
    private static final int TOKEN = 8;
    private static final int SEQUENCE = 16;
    private static final int GENERATION = 24;
    private static final int POSITION = 32;
    private static final int TIMESTAMP_NS = 40;
    private static final int PAYLOAD_LENGTH = 48;
    private static final int FLAGS = 52;
    private static final int BATCH_INDEX = 56;
    private static final int BATCH_COUNT = 60;
    private static final int FINGERPRINT = 64;
    private static final int HEAD_LENGTH = 72;
    private static final int IDLE_CAPACITY_MAX = 4096;

    private final UnsafeBuffer buffer = new UnsafeBuffer(ArrayUtil.EMPTY_BYTE_ARRAY);

    /** The point after the current record. */
    private final ReadMark after = new ReadMark();

    private int current;
    private int head;
    private int committed;
    private long tokenAdded;
    private long tokenNewest;
    private int tail;
    private boolean keepsCapacity;

    public RecordQueue() {}

    /** Keeps the memory of a burst for the next one, even while no records arrive. */
    public void keepCapacity() {
        keepsCapacity = true;
    }

    /** Adds the response's current record, and returns where its payload starts in {@link #buffer}. */
    int add(final long offset, final int flags, final FetchResponse record) {
        final int length = record.payloadLength();
        reserve(entryLength(length));
        buffer.putLong(tail + OFFSET, offset);
        buffer.putLong(tail + TOKEN, record.token());
        buffer.putLong(tail + SEQUENCE, record.sequence());
        buffer.putLong(tail + GENERATION, record.recordGeneration());
        buffer.putLong(tail + POSITION, record.position());
        buffer.putLong(tail + TIMESTAMP_NS, record.timestampNs());
        buffer.putInt(tail + PAYLOAD_LENGTH, length);
        buffer.putInt(tail + FLAGS, flags);
        buffer.putInt(tail + BATCH_INDEX, record.batchIndex());
        buffer.putInt(tail + BATCH_COUNT, record.batchCount());
        buffer.putLong(tail + FINGERPRINT, ReadMark.fingerprintOf(record));
        final int payload = tail + HEAD_LENGTH;
        buffer.putBytes(payload, record.buffer(), record.payloadOffset(), length);
        tail += entryLength(length);
        tokenAdded = record.token();
        return payload;
    }

    /** Makes room for this many more bytes of entries. */
    void reserve(final int length) {
        if (tail + length <= buffer.capacity()) {
            return;
        }
        final int used = tail - head;
        final byte[] old = buffer.byteArray();
        final byte[] array =
                used + length <= old.length ? old : new byte[BitUtil.findNextPositivePowerOfTwo(used + length)];
        System.arraycopy(old, head, array, 0, used);
        buffer.wrap(array);
        committed -= head;
        tail = used;
        head = 0;
    }

    static int entryLength(final int payloadLength) {
        return HEAD_LENGTH + BitUtil.align(payloadLength, Long.BYTES);
    }

    void commit() {
        if (committed < tail) {
            tokenNewest = tokenAdded;
        }
        committed = tail;
    }

    /** Returns the token of the last record that became ready, or 0. */
    public long tokenNewest() {
        return tokenNewest;
    }

    void dropUncommitted() {
        tail = committed;
    }

    /** Notes where the records that are added next begin, and in which history. */
    void continueAt(final ReadMark point) {
        if (hasNext()) {
            after.gateway = point.gateway;
        } else {
            after.set(point);
        }
    }

    /** Frees the memory of an earlier burst, unless it is in use. */
    void shrink() {
        if (!keepsCapacity && head == tail && buffer.capacity() > IDLE_CAPACITY_MAX) {
            buffer.wrap(ArrayUtil.EMPTY_BYTE_ARRAY);
            head = 0;
            committed = 0;
            tail = 0;
        }
    }

    int readyLength() {
        return committed - head;
    }

    int uncommittedLength() {
        return tail - committed;
    }

    /** Returns the offset of the record that {@link #next} moves to. Requires {@link #hasNext}. */
    long nextOffset() {
        return buffer.getLong(head + OFFSET);
    }

    /** Moves the ready records to a new queue, which another thread may then use. */
    public RecordQueue takeReady() {
        return moveReadyTo(new RecordQueue());
    }

    /** Replaces the records of another queue with the ready ones, and returns that queue. */
    public RecordQueue moveReadyTo(final RecordQueue taken) {
        final int length = readyLength();
        if (length > taken.buffer.capacity()) {
            taken.buffer.wrap(new byte[Math.max(length, 2 * taken.buffer.capacity())]);
        }
        taken.buffer.putBytes(0, buffer, head, length);
        taken.head = 0;
        taken.committed = length;
        taken.tail = length;
        taken.after.set(after);
        head = committed;
        return taken;
    }

    public boolean hasNext() {
        return head < committed;
    }

    /** Moves to the next ready record, and returns false if there is none. */
    public boolean next() {
        if (head == committed) {
            return false;
        }
        current = head;
        head += entryLength(payloadLength());
        after.offset = offset() + 1;
        after.generation = generation();
        after.position = position();
        after.fingerprint = buffer.getLong(current + FINGERPRINT);
        return true;
    }

    /** Returns the position of a reader that has processed the current record. */
    public LogPosition positionAfter() {
        return after.toPosition();
    }

    /** Returns {@link #positionAfter()} as a mark that {@link #next} changes. */
    public ReadMark markAfter() {
        return after;
    }

    public long offset() {
        return buffer.getLong(current + OFFSET);
    }

    public long token() {
        return buffer.getLong(current + TOKEN);
    }

    public long sequence() {
        return buffer.getLong(current + SEQUENCE);
    }

    public long generation() {
        return buffer.getLong(current + GENERATION);
    }

    public long position() {
        return buffer.getLong(current + POSITION);
    }

    public long timestampNs() {
        return buffer.getLong(current + TIMESTAMP_NS);
    }

    public int batchIndex() {
        return buffer.getInt(current + BATCH_INDEX);
    }

    public int batchCount() {
        return buffer.getInt(current + BATCH_COUNT);
    }

    public boolean isLastOfBatch() {
        return batchIndex() + 1 == batchCount();
    }

    /** Returns whether the record has one of the {@link io.fencegate.codecs.RecordFlags}, or {@link #LOAD}. */
    public boolean has(final int flag) {
        return (buffer.getInt(current + FLAGS) & flag) != 0;
    }

    /** Returns the buffer that contains the payload. */
    public DirectBuffer buffer() {
        return buffer;
    }

    public int payloadOffset() {
        return current + HEAD_LENGTH;
    }

    public int payloadLength() {
        return buffer.getInt(current + PAYLOAD_LENGTH);
    }
}
