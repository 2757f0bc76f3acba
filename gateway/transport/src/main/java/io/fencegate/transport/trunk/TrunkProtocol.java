package io.fencegate.transport.trunk;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * The constants of a trunk. The reserved value in each Aeron frame's header is its tag: a stream ID, shifted left by 8
 * bits, and a type. The body of every type but {@link #MESSAGE} is one little-endian int32.
 */
public final class TrunkProtocol {
    /** Marks the publication of a trunk's requests, so that the gateway knows it before it reads anything. */
    public static final int INITIAL_TERM_ID = 0x4647_5401;

    /** The type of all frames from a gateway that does not know trunks. */
    public static final int UNTAGGED = 0;

    /** One message of a client's session. The first with a higher stream ID than any before opens a stream. */
    public static final int MESSAGE = 1;

    /** The length of the messages that were consumed since the stream's last credit. */
    public static final int CREDIT = 2;

    /** Ends a stream after its earlier messages. From the gateway, with the code of a verdict or 0. */
    public static final int CLOSE = 3;

    /** From the proxy, which asks for {@link #STATE}. */
    public static final int PING = 4;

    /** From the gateway, also after each change: 1 if it serves, and 0 if it would refuse a {@code Hello}. */
    public static final int STATE = 5;

    /** A side sends a stream's messages only while fewer bytes than this await their credit. */
    public static final int WINDOW_LENGTH = 128 * 1024;

    private TrunkProtocol() {}

    public static long tag(final int type, final long streamId) {
        return streamId << Byte.SIZE | type;
    }

    public static int type(final long tag) {
        return (int) tag & 0xFF;
    }

    public static long streamId(final long tag) {
        return tag >>> Byte.SIZE;
    }

    /** Returns the body of a frame that is no message, or -1 if it is too short. */
    public static int value(final DirectBuffer buffer, final int offset, final int length) {
        return length < Integer.BYTES ? -1 : buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN);
    }
}
