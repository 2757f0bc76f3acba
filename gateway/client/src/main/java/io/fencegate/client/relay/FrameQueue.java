package io.fencegate.client.relay;

import static io.fencegate.client.relay.RelayProtocol.BODY_LENGTH_MAX;
import static io.fencegate.client.relay.RelayProtocol.HEADER_LENGTH;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A queue of bytes that hold {@linkplain RelayProtocol frames}, of which the last may be incomplete. Its owner bounds its
 * length. It allocates only to grow, and adding may move its content. Not thread-safe.
 */
public final class FrameQueue {
    private static final int CAPACITY_INITIAL = 512;

    private ByteBuffer bytes = ByteBuffer.allocate(CAPACITY_INITIAL);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes.array());
    private int head;
    private int tail;

    public int length() {
        return tail - head;
    }

    public boolean isEmpty() {
        return head == tail;
    }

    /** Returns the buffer to which all offsets refer. */
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Adds a frame, and returns the offset at which the caller must put its body. */
    public int add(final byte type, final int streamId, final int bodyLength) {
        reserve(HEADER_LENGTH + bodyLength);
        buffer.putInt(tail, bodyLength, LITTLE_ENDIAN);
        buffer.putInt(tail + RelayProtocol.STREAM_ID_OFFSET, streamId, LITTLE_ENDIAN);
        buffer.putByte(tail + RelayProtocol.TYPE_OFFSET, type);
        tail += HEADER_LENGTH + bodyLength;
        return tail - bodyLength;
    }

    /** Adds a frame whose body is one int32. */
    public void addInt(final byte type, final int streamId, final int value) {
        buffer.putInt(add(type, streamId, Integer.BYTES), value, LITTLE_ENDIAN);
    }

    /** Adds a copy of another queue's first frame. */
    public void addFirstOf(final FrameQueue other) {
        final int length = other.bodyLength();
        buffer.putBytes(add(other.type(), other.streamId(), length), other.buffer, other.bodyOffset(), length);
    }

    /** Returns room for exactly {@code length} bytes. {@link #onAdded} says how many were put there. */
    public ByteBuffer room(final int length) {
        reserve(length);
        return bytes.limit(tail + length).position(tail);
    }

    public void onAdded(final int length) {
        tail += length;
    }

    /** Returns the first bytes, at most {@code lengthMax}. {@link #skip} removes them. */
    public ByteBuffer first(final int lengthMax) {
        return bytes.limit(head + Math.min(length(), lengthMax)).position(head);
    }

    public void skip(final int length) {
        head += length;
        if (head == tail) {
            head = 0;
            tail = 0;
        }
    }

    /** Returns whether the first frame is complete. It refuses a length before the body has arrived. */
    public boolean hasFrame() throws FramingException {
        if (length() < HEADER_LENGTH) {
            return false;
        }
        if (bodyLength() < 0 || bodyLength() > BODY_LENGTH_MAX) {
            throw new FramingException("length=" + Integer.toUnsignedString(bodyLength()) + " max=" + BODY_LENGTH_MAX);
        }
        return length() - HEADER_LENGTH >= bodyLength();
    }

    public byte type() {
        return buffer.getByte(head + RelayProtocol.TYPE_OFFSET);
    }

    public int streamId() {
        return buffer.getInt(head + RelayProtocol.STREAM_ID_OFFSET, LITTLE_ENDIAN);
    }

    public int bodyOffset() {
        return head + HEADER_LENGTH;
    }

    public int bodyLength() {
        return buffer.getInt(head, LITTLE_ENDIAN);
    }

    /** Returns the int32 with an index in the first frame's body. */
    public int bodyInt(final int index) throws FramingException {
        if (bodyLength() < (index + 1) * Integer.BYTES) {
            throw new FramingException("the body is too short: type=" + type() + " length=" + bodyLength());
        }
        return buffer.getInt(bodyOffset() + index * Integer.BYTES, LITTLE_ENDIAN);
    }

    /** Removes the first frame. Its bytes stay in place until something is added. */
    public void remove() {
        skip(HEADER_LENGTH + bodyLength());
    }

    /** Returns the number of bytes by which it has grown. */
    public int growth() {
        return bytes.capacity() - CAPACITY_INITIAL;
    }

    /** Returns to the initial capacity, if the content fits. */
    public void shrink() {
        if (growth() > 0 && length() <= CAPACITY_INITIAL) {
            moveTo(ByteBuffer.allocate(CAPACITY_INITIAL));
        }
    }

    private void reserve(final int added) {
        if (bytes.capacity() - tail >= added) {
            return;
        }
        final int length = length();
        // Moving more than half of the array again and again would make the cost grow with the square of the length.
        final int needed = Math.max(length + added, 2 * length);
        moveTo(needed > bytes.capacity() ? ByteBuffer.allocate(BitUtil.findNextPositivePowerOfTwo(needed)) : bytes);
    }

    private void moveTo(final ByteBuffer target) {
        final int length = length();
        System.arraycopy(bytes.array(), head, target.array(), 0, length);
        bytes = target;
        buffer.wrap(target.array());
        head = 0;
        tail = length;
    }
}
