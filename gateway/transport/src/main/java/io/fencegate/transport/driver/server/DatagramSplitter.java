package io.fencegate.transport.driver.server;

import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.fencegate.transport.driver.UdpOffload;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Separates the datagrams that {@link UdpOffload} has joined. Consecutive frames of one stream stay together, because
 * Aeron stores them with one copy. The parts are not validated here.
 *
 * <p>Runs on the driver's receiver thread; does not allocate.
 */
final class DatagramSplitter {
    private static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;

    private final UnsafeBuffer part = new UnsafeBuffer();
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final ReceiveChannelEndpoint endpoint;
    private final StreamEnds ends;

    DatagramSplitter(final ReceiveChannelEndpoint endpoint, final StreamEnds ends) {
        this.ends = ends;
        this.endpoint = endpoint;
    }

    /** If the buffer has several parts, passes each to the endpoint and returns true. */
    boolean trySplit(
            final UnsafeBuffer buffer, final int length, final InetSocketAddress source, final int transportIndex) {
        if (buffer == part || partEnd(buffer, 0, length) == length) {
            return false;
        }
        for (int start = 0; start < length; ) {
            // A sealed part comes back here with its content, and that moves the part's buffer.
            part.wrap(buffer, start, partEnd(buffer, start, length) - start);
            start += part.capacity();
            if (endpoint.isValidFrame(part, part.capacity())) {
                dispatch(source, transportIndex);
            }
        }
        return true;
    }

    private void dispatch(final InetSocketAddress source, final int transportIndex) {
        if (isData(part, 0)) {
            data.wrap(part);
            endpoint.onDataPacket(data, part, part.capacity(), source, transportIndex);
        } else if (FrameDescriptor.frameType(part, 0) == HeaderFlyweight.HDR_TYPE_SETUP) {
            setup.wrap(part);
            endpoint.onSetupMessage(setup, part, part.capacity(), source, transportIndex);
        }
    }

    /** Aeron drops a whole packet if it has the first frame, so new frames are also separated from repeated ones. */
    int partEnd(final UnsafeBuffer buffer, final int start, final int length) {
        final int end = runEnd(buffer, start, length);
        if (end - start < 2 * HEADER_LENGTH || !isData(buffer, start)) {
            return end;
        }
        data.wrap(buffer, start, end - start);
        final int repeated = ends.overlap(data);
        return repeated >= HEADER_LENGTH && repeated <= end - start - HEADER_LENGTH ? start + repeated : end;
    }

    /** Returns where consecutive frames end. After a false length, or before less than a header, that is the end of the buffer. */
    private static int runEnd(final UnsafeBuffer buffer, final int start, final int length) {
        int offset = start;
        while (length - offset >= 2 * HEADER_LENGTH) {
            final int frameLength = intAt(buffer, offset);
            final int type = FrameDescriptor.frameType(buffer, offset);
            if (type == HeaderFlyweight.HDR_TYPE_PAD || frameLength == 0) {
                return offset + HEADER_LENGTH;
            }
            if (frameLength < HEADER_LENGTH || frameLength > length - offset) {
                return length;
            }
            final boolean isData = type == HeaderFlyweight.HDR_TYPE_DATA;
            offset += BitUtil.align(frameLength, isData ? FrameDescriptor.FRAME_ALIGNMENT : Long.BYTES);
            if (length - offset >= HEADER_LENGTH && !(isData && continues(buffer, start, offset))) {
                return offset;
            }
        }
        return length;
    }

    private static boolean continues(final UnsafeBuffer buffer, final int start, final int offset) {
        return isData(buffer, offset)
                && intAt(buffer, offset) != 0
                && difference(buffer, start, offset, DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET) == offset - start
                && difference(buffer, start, offset, DataHeaderFlyweight.TERM_ID_FIELD_OFFSET) == 0
                && difference(buffer, start, offset, DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET) == 0
                && difference(buffer, start, offset, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET) == 0;
    }

    private static int difference(final UnsafeBuffer buffer, final int first, final int second, final int field) {
        return intAt(buffer, second + field) - intAt(buffer, first + field);
    }

    private static boolean isData(final UnsafeBuffer buffer, final int offset) {
        final int type = FrameDescriptor.frameType(buffer, offset);
        return type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD;
    }

    private static int intAt(final UnsafeBuffer buffer, final int offset) {
        return buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN);
    }
}
