package io.fencegate.storage.replay;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.NameEncodingDecoder;
import io.fencegate.codecs.wire.NameEncodingEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A request on the replay stream, before its fields are decoded. Nothing is read before its length is checked.
 *
 * <p>The replay agent's thread; reusable.
 */
final class RequestHeader {
    private static final int NAME_HEAD_LENGTH = NameEncodingDecoder.varDataEncodingOffset();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private DirectBuffer buffer;
    private int offset;
    private int end;
    private int templateId;
    private int nameAt;

    /** Wraps a whole message. A length of 0 stands for one that cannot be read. */
    RequestHeader wrap(final DirectBuffer message, final int messageOffset, final int length) {
        buffer = message;
        offset = messageOffset;
        end = messageOffset + length;
        templateId = 0;
        if (length >= WireLimits.HEADER_LENGTH) {
            header.wrap(message, messageOffset);
            final boolean isKnown =
                    header.schemaId() == MessageHeaderDecoder.SCHEMA_ID && SchemaHistory.WIRE.reads(header.version());
            templateId = isKnown ? header.templateId() : 0;
            nameAt = blockOffset() + header.blockLength();
        }
        return this;
    }

    /** Returns the template ID, or 0 if the schema or version is unknown. */
    int templateId() {
        return templateId;
    }

    /** Returns whether this is a message of a template, with all of its block. */
    boolean is(final int template, final int newestBlockLength) {
        return templateId == template
                && header.blockLength() == SchemaHistory.WIRE.blockLength(template, version(), newestBlockLength)
                && nameAt <= end;
    }

    /** Copies the next name into an array, and wraps that part of it. Returns false if its length is invalid. */
    boolean tryNextName(final byte[] bytes, final UnsafeBuffer name) {
        if (nameAt + NAME_HEAD_LENGTH > end) {
            return false;
        }
        final int length = Short.toUnsignedInt(buffer.getShort(nameAt, NameEncodingEncoder.BYTE_ORDER));
        if (length > bytes.length || nameAt + NAME_HEAD_LENGTH + length > end) {
            return false;
        }
        buffer.getBytes(nameAt + NAME_HEAD_LENGTH, bytes, 0, length);
        name.wrap(bytes, 0, length);
        nameAt += NAME_HEAD_LENGTH + length;
        return true;
    }

    /** Returns whether nothing follows the names that were read. */
    boolean isAtEnd() {
        return nameAt == end;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int blockOffset() {
        return offset + WireLimits.HEADER_LENGTH;
    }

    int blockLength() {
        return header.blockLength();
    }

    int version() {
        return header.version();
    }
}
