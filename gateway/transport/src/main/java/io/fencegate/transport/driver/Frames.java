package io.fencegate.transport.driver;

import io.aeron.driver.NetworkPublication;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.collections.Hashing;

/** Reads the headers of Aeron's frames in a buffer that is being sent, whatever the buffer's byte order. */
public final class Frames {
    /** Every frame from a receiver to a sender has its session ID and its stream ID at the same offsets, before this one. */
    static final int CONTROL_IDS_END = 16;

    private static final int CONTROL_SESSION_ID_OFFSET = 8;
    private static final int CONTROL_STREAM_ID_OFFSET = 12;

    private Frames() {}

    /** Returns whether the buffer holds published frames, and not a heartbeat or a setup message. */
    public static boolean hasPayload(final ByteBuffer buffer) {
        final int type = type(buffer, buffer.position());
        return type == HeaderFlyweight.HDR_TYPE_PAD
                || type == HeaderFlyweight.HDR_TYPE_DATA && intAt(buffer, buffer.position()) > 0;
    }

    /** Returns the stream ID of the buffer's first frame. */
    public static int streamId(final ByteBuffer buffer) {
        return intAt(buffer, buffer.position() + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
    }

    /** Returns a key for the publication of the buffer's first frame. */
    public static long key(final ByteBuffer buffer) {
        return Hashing.compoundKey(
                streamId(buffer), intAt(buffer, buffer.position() + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET));
    }

    /** Returns the key that the frames of a publication have. */
    public static long key(final NetworkPublication publication) {
        return Hashing.compoundKey(publication.streamId(), publication.sessionId());
    }

    /** Returns the stream ID of a frame from a receiver, such as a status message, at the buffer's start. */
    public static int controlStreamId(final ByteBuffer buffer) {
        return intAt(buffer, CONTROL_STREAM_ID_OFFSET);
    }

    /** Returns the key for the publication of such a frame. */
    public static long controlKey(final ByteBuffer buffer) {
        return Hashing.compoundKey(controlStreamId(buffer), intAt(buffer, CONTROL_SESSION_ID_OFFSET));
    }

    /** Returns a number that identifies the position of the buffer's first frame in its stream. */
    public static long place(final ByteBuffer buffer) {
        return Hashing.compoundKey(
                intAt(buffer, buffer.position() + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET),
                intAt(buffer, buffer.position() + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET));
    }

    /** Returns the offset after a published frame. Only the header of a padding frame is sent. */
    public static int next(final ByteBuffer buffer, final int offset) {
        final int length = type(buffer, offset) == HeaderFlyweight.HDR_TYPE_PAD ? 0 : intAt(buffer, offset);
        return offset
                + BitUtil.align(Math.max(length, DataHeaderFlyweight.HEADER_LENGTH), FrameDescriptor.FRAME_ALIGNMENT);
    }

    /** Returns the type of the frame at an offset. */
    public static int type(final ByteBuffer buffer, final int offset) {
        return shortAt(buffer, offset + HeaderFlyweight.TYPE_FIELD_OFFSET);
    }

    /** Returns the little-endian 16-bit field at an offset. */
    public static int shortAt(final ByteBuffer buffer, final int offset) {
        final short value = buffer.getShort(offset);
        return buffer.order() == ByteOrder.LITTLE_ENDIAN ? value : Short.reverseBytes(value);
    }

    private static int intAt(final ByteBuffer buffer, final int offset) {
        final int value = buffer.getInt(offset);
        return buffer.order() == ByteOrder.LITTLE_ENDIAN ? value : Integer.reverseBytes(value);
    }
}
