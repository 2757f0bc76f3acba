package io.fencegate.proxy.sequencer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.DetachEncoder;
import io.fencegate.codecs.wire.IdentifyEncoder;
import io.fencegate.codecs.wire.KeepAliveEncoder;
import io.fencegate.codecs.wire.LeaseRefusedDecoder;
import io.fencegate.codecs.wire.LeaseRefusedEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the fields by which the sequencer's messages are routed, and encodes the proxy's own messages. */
final class Messages {
    /** Every release takes it as a sign of life, and ignores it. */
    static final DirectBuffer SIGN_OF_LIFE = encodeKeepAlive();

    /** Requests the holders' identities, and labels no client. */
    static final DirectBuffer IDENTIFY_NOBODY = encodeIdentify();

    private Messages() {}

    /** Returns whether a message has Fencegate's schema, and is long enough for so many int64 fields. */
    static boolean hasFields(final DirectBuffer message, final int count) {
        return message.capacity() >= WireLimits.HEADER_LENGTH + count * Long.BYTES
                && message.getShort(MessageHeaderDecoder.schemaIdEncodingOffset(), LITTLE_ENDIAN)
                        == MessageHeaderDecoder.SCHEMA_ID;
    }

    static int templateId(final DirectBuffer message) {
        return message.getShort(MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
    }

    /** Returns the int64 at an offset in the block, or 0 if the message is too short. */
    static long field(final DirectBuffer message, final int offset) {
        final int index = WireLimits.HEADER_LENGTH + offset;
        return index + Long.BYTES <= message.capacity() ? message.getLong(index, LITTLE_ENDIAN) : 0;
    }

    static Request.Key keyOfCommand(final DirectBuffer command) {
        return new Request.Key(field(command, 0), field(command, Long.BYTES));
    }

    static Request.Key keyOfResponse(final DirectBuffer response) {
        return new Request.Key(field(response, Long.BYTES), field(response, 0));
    }

    /** Returns the verdict of a {@code LeaseRefused}, and null for any other message. */
    static LeaseVerdict verdict(final DirectBuffer response) {
        final int index = WireLimits.HEADER_LENGTH + LeaseRefusedDecoder.verdictEncodingOffset();
        return templateId(response) == LeaseRefusedDecoder.TEMPLATE_ID && index < response.capacity()
                ? LeaseVerdict.ofCode(response.getByte(index))
                : null;
    }

    static DirectBuffer copyOf(final DirectBuffer message) {
        final byte[] bytes = new byte[message.capacity()];
        message.getBytes(0, bytes);
        return new UnsafeBuffer(bytes);
    }

    static DirectBuffer refusal(final Request.Key key, final LeaseVerdict verdict) {
        final UnsafeBuffer message = allocate(LeaseRefusedEncoder.BLOCK_LENGTH);
        new LeaseRefusedEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .requestId(key.requestId())
                .clientId(key.clientId())
                .verdict((short) verdict.code())
                .reason((short) LeaseEnd.UNKNOWN.code());
        return message;
    }

    static DirectBuffer detach(final long clientId, final long requestId) {
        final UnsafeBuffer message = allocate(DetachEncoder.BLOCK_LENGTH);
        new DetachEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .clientId(clientId)
                .requestId(requestId);
        SchemaHistory.COMMANDS.stamp(message);
        return message;
    }

    private static DirectBuffer encodeKeepAlive() {
        final UnsafeBuffer message = allocate(KeepAliveEncoder.BLOCK_LENGTH);
        new KeepAliveEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        return message;
    }

    private static DirectBuffer encodeIdentify() {
        final UnsafeBuffer message = allocate(IdentifyEncoder.BLOCK_LENGTH + IdentifyEncoder.labelHeaderLength());
        new IdentifyEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        SchemaHistory.COMMANDS.stamp(message);
        return message;
    }

    private static UnsafeBuffer allocate(final int bodyLength) {
        return new UnsafeBuffer(new byte[WireLimits.HEADER_LENGTH + bodyLength]);
    }
}
