package io.fencegate.client.session.writer;

import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A ring buffer for the payloads of unsettled writes, oldest first. A payload is never split: one that does not fit
 * before the end goes to the start.
 *
 * <p>Positions only rise, and the offset of a position is the position modulo the capacity. The buffer doubles until it
 * has its maximum length. Not thread-safe.
 */
final class PayloadRing {
    static final long NO_ROOM = -1;

    private final UnsafeBuffer buffer;
    private int capacityMax;
    private int mask;
    private long head;
    private long tail;

    /** Both lengths are in bytes, and are rounded up to a power of two. */
    PayloadRing(final int length, final int lengthMax) {
        buffer = new UnsafeBuffer(new byte[BitUtil.findNextPositivePowerOfTwo(length)]);
        mask = buffer.capacity() - 1;
        capacityMax = BitUtil.findNextPositivePowerOfTwo(lengthMax);
    }

    /** Copies a payload in, and returns its position, or {@link #NO_ROOM}. */
    long add(final DirectBuffer source, final int offset, final int length) {
        if (length < 0) {
            throw new IndexOutOfBoundsException("length=" + length);
        }
        final int capacity = mask + 1;
        final int tailOffset = offsetOf(tail);
        final long position = tailOffset + length > capacity ? tail + capacity - tailOffset : tail;
        if (position + length - head > capacity) {
            return grow() ? add(source, offset, length) : NO_ROOM;
        }
        if (length > 0) {
            buffer.putBytes(offsetOf(position), source, offset, length);
        }
        tail = position + length;
        return position;
    }

    /** Both halves get a copy, so each payload is found at its position modulo the new capacity. */
    private boolean grow() {
        final int capacity = capacity();
        if (capacity >= capacityMax) {
            return false;
        }
        final byte[] doubled = Arrays.copyOf(buffer.byteArray(), 2 * capacity);
        System.arraycopy(doubled, 0, doubled, capacity, capacity);
        buffer.wrap(doubled);
        mask = doubled.length - 1;
        return true;
    }

    /** Raises the maximum length, to a power of two. */
    void enlarge(final int lengthMax) {
        capacityMax = lengthMax;
    }

    int capacityMax() {
        return capacityMax;
    }

    /** Frees everything before a position. */
    void release(final long position) {
        head = position;
    }

    /** Frees everything. The next payload goes to the start. */
    void clear() {
        head = 0;
        tail = 0;
    }

    /** Returns a position's offset in the {@link #buffer()}. */
    int offsetOf(final long position) {
        return (int) position & mask;
    }

    int capacity() {
        return mask + 1;
    }

    DirectBuffer buffer() {
        return buffer;
    }
}
