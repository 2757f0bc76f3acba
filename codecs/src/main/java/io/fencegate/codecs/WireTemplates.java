package io.fencegate.codecs;

import io.fencegate.codecs.wire.CloseDecoder;
import io.fencegate.codecs.wire.GoodbyeDecoder;
import io.fencegate.codecs.wire.HelloDecoder;
import io.fencegate.codecs.wire.IdentifyDecoder;
import io.fencegate.codecs.wire.KeepAliveDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenDecoder;
import io.fencegate.codecs.wire.PendingWriteDecoder;
import io.fencegate.codecs.wire.PinDecoder;
import io.fencegate.codecs.wire.ReadByHandleDecoder;
import io.fencegate.codecs.wire.ReadDecoder;
import io.fencegate.codecs.wire.WriteDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Template ids of the requests to a gateway as plain numbers: a {@code RequestRefused} names what it refuses.
 *
 * <p>Constants and pure functions; any thread.
 */
public final class WireTemplates {
    /** Of a hello. */
    public static final int HELLO = HelloDecoder.TEMPLATE_ID;

    /** Of an open. */
    public static final int OPEN = OpenDecoder.TEMPLATE_ID;

    /** Of a write. */
    public static final int WRITE = WriteDecoder.TEMPLATE_ID;

    /** Of a read. */
    public static final int READ = ReadDecoder.TEMPLATE_ID;

    /** Of a read by handle. */
    public static final int READ_BY_HANDLE = ReadByHandleDecoder.TEMPLATE_ID;

    /** Of a sign of life. */
    public static final int KEEP_ALIVE = KeepAliveDecoder.TEMPLATE_ID;

    /** Of a goodbye. */
    public static final int GOODBYE = GoodbyeDecoder.TEMPLATE_ID;

    /** Of a client's label. */
    public static final int IDENTIFY = IdentifyDecoder.TEMPLATE_ID;

    /** The template ID of {@code Close}. */
    public static final int CLOSE = CloseDecoder.TEMPLATE_ID;

    /** The template ID of {@code PendingWrite}. */
    public static final int PENDING_WRITE = PendingWriteDecoder.TEMPLATE_ID;

    /** The template ID of {@code Pin}. */
    public static final int PIN = PinDecoder.TEMPLATE_ID;

    private WireTemplates() {}

    /** Whether a message asks for a last record. @param templateId of the message @return true for either read */
    public static boolean isRead(final int templateId) {
        return templateId == READ || templateId == READ_BY_HANDLE;
    }

    /**
     * Encodes a message header, so that the commonest message is recognised with one comparison.
     *
     * @param templateId of the message
     * @param blockLength in the newest version
     * @return the header of that version, as a little-endian word
     */
    public static long headerOf(final int templateId, final int blockLength) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH]);
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(blockLength)
                .templateId(templateId)
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(MessageHeaderEncoder.SCHEMA_VERSION);
        return buffer.getLong(0, MessageHeaderEncoder.BYTE_ORDER);
    }
}
