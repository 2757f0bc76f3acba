package io.fencegate.codecs;

import io.fencegate.codecs.wire.AppendDecoder;
import io.fencegate.codecs.wire.CloseDecoder;
import io.fencegate.codecs.wire.FetchDecoder;
import io.fencegate.codecs.wire.GoodbyeDecoder;
import io.fencegate.codecs.wire.HelloDecoder;
import io.fencegate.codecs.wire.IdentifyDecoder;
import io.fencegate.codecs.wire.KeepAliveDecoder;
import io.fencegate.codecs.wire.ListResourcesDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenAndWriteDecoder;
import io.fencegate.codecs.wire.OpenDecoder;
import io.fencegate.codecs.wire.PendingWriteDecoder;
import io.fencegate.codecs.wire.PinDecoder;
import io.fencegate.codecs.wire.ReadByHandleDecoder;
import io.fencegate.codecs.wire.ReadDecoder;
import io.fencegate.codecs.wire.TrimDecoder;
import io.fencegate.codecs.wire.UseOffsetsDecoder;
import io.fencegate.codecs.wire.UseWriteRunsDecoder;
import io.fencegate.codecs.wire.WriteDecoder;
import io.fencegate.codecs.wire.WriteRunDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/** The template IDs of gateway requests, by which a {@code RequestRefused} names the request that it refuses. */
public final class WireTemplates {
    public static final int HELLO = HelloDecoder.TEMPLATE_ID;

    public static final int OPEN = OpenDecoder.TEMPLATE_ID;

    public static final int WRITE = WriteDecoder.TEMPLATE_ID;

    public static final int READ = ReadDecoder.TEMPLATE_ID;

    public static final int READ_BY_HANDLE = ReadByHandleDecoder.TEMPLATE_ID;

    public static final int KEEP_ALIVE = KeepAliveDecoder.TEMPLATE_ID;

    public static final int GOODBYE = GoodbyeDecoder.TEMPLATE_ID;

    public static final int IDENTIFY = IdentifyDecoder.TEMPLATE_ID;

    public static final int CLOSE = CloseDecoder.TEMPLATE_ID;

    public static final int PENDING_WRITE = PendingWriteDecoder.TEMPLATE_ID;

    public static final int PIN = PinDecoder.TEMPLATE_ID;

    public static final int USE_OFFSETS = UseOffsetsDecoder.TEMPLATE_ID;

    public static final int APPEND = AppendDecoder.TEMPLATE_ID;

    public static final int TRIM = TrimDecoder.TEMPLATE_ID;

    public static final int FETCH = FetchDecoder.TEMPLATE_ID;

    public static final int LIST_RESOURCES = ListResourcesDecoder.TEMPLATE_ID;
    public static final int OPEN_AND_WRITE = OpenAndWriteDecoder.TEMPLATE_ID;

    public static final int USE_WRITE_RUNS = UseWriteRunsDecoder.TEMPLATE_ID;

    public static final int WRITE_RUN = WriteRunDecoder.TEMPLATE_ID;

    private WireTemplates() {}

    /** Returns whether a template is {@code Read} or {@code ReadByHandle}. */
    public static boolean isRead(final int templateId) {
        return templateId == READ || templateId == READ_BY_HANDLE;
    }

    /**
     * Returns a message's header in the newest version as one little-endian word, so that a decoder recognises the
     * commonest message with one comparison.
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
