package io.fencegate.storage.eventloop;

import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.wire.AppendDecoder;
import io.fencegate.codecs.wire.CloseDecoder;
import io.fencegate.codecs.wire.GoodbyeDecoder;
import io.fencegate.codecs.wire.HelloDecoder;
import io.fencegate.codecs.wire.IdentifyDecoder;
import io.fencegate.codecs.wire.KeepAliveDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.NameEncodingDecoder;
import io.fencegate.codecs.wire.OpenAndWriteDecoder;
import io.fencegate.codecs.wire.OpenDecoder;
import io.fencegate.codecs.wire.PayloadEncodingDecoder;
import io.fencegate.codecs.wire.PendingWriteDecoder;
import io.fencegate.codecs.wire.PinDecoder;
import io.fencegate.codecs.wire.ReadByHandleDecoder;
import io.fencegate.codecs.wire.ReadDecoder;
import io.fencegate.codecs.wire.TrimDecoder;
import io.fencegate.codecs.wire.UseOffsetsDecoder;
import io.fencegate.codecs.wire.UseWriteRunsDecoder;
import io.fencegate.codecs.wire.WriteDecoder;
import io.fencegate.codecs.wire.WriteRunDecoder;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.storage.flow.AppendRequest;
import io.fencegate.storage.flow.BulkWrites;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.flow.TrimRequest;
import io.fencegate.storage.flow.WriteRunRequest;
import io.fencegate.storage.session.Session;
import org.agrona.DirectBuffer;

/**
 * Decodes requests. It reads nothing before its length is checked. A message is malformed unless its schema, template,
 * version, block and lengths all agree.
 *
 * <p>Event loop only; does not allocate.
 */
final class RequestDecoder {
    private static final int NAME_HEAD = NameEncodingDecoder.varDataEncodingOffset();
    private static final int PAYLOAD_HEAD = PayloadEncodingDecoder.varDataEncodingOffset();

    /** An open may write to the fence log, which is a system call. Other clients must not wait for many of them. */
    private static final int OPENS_PER_POLL_MAX = 4;

    private static final long WRITE_HEADER =
            WireTemplates.headerOf(WriteDecoder.TEMPLATE_ID, WriteDecoder.BLOCK_LENGTH);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final HelloDecoder hello = new HelloDecoder();
    private final OpenDecoder open = new OpenDecoder();
    private final OpenAndWriteDecoder openAndWrite = new OpenAndWriteDecoder();
    private final CloseDecoder close = new CloseDecoder();
    private final PinDecoder pin = new PinDecoder();
    private final PendingWriteDecoder pending = new PendingWriteDecoder();

    private final ReadDecoder read = new ReadDecoder();
    private final ReadByHandleDecoder readByHandle = new ReadByHandleDecoder();
    private final OpenRequest openRequest = new OpenRequest();
    private final WriteRequest writeRequest = new WriteRequest();
    private final WriteRunDecoder writeRun = new WriteRunDecoder();
    private final WriteRunRequest writeRunRequest = new WriteRunRequest();
    private final AppendDecoder append = new AppendDecoder();
    private final TrimDecoder trim = new TrimDecoder();
    private final AppendRequest appendRequest = new AppendRequest();
    private final TrimRequest trimRequest = new TrimRequest();
    private final BulkWrites bulkWrites;
    private RequestHandler handler;

    /** The opens, of any session, since one last ended a poll. */
    private int opens;

    RequestDecoder(final RequestHandler handler, final BulkWrites bulkWrites) {
        this.handler = handler;
        this.bulkWrites = bulkWrites;
    }

    void handler(final RequestHandler next) {
        handler = next;
    }

    /** Returns a message's template ID, or 0 if it is shorter than a header. */
    static int templateId(final DirectBuffer buffer, final int offset, final int length) {
        return length < WireLimits.HEADER_LENGTH
                ? 0
                : buffer.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), WriteDecoder.BYTE_ORDER)
                        & 0xFFFF;
    }

    /**
     * Decodes one message, and passes it to the handler.
     *
     * @param session the sender, which must have room for a response
     * @param length the bytes of the message that the buffer holds
     * @param lengthSent the message's full length, which exceeds {@code length} if it was oversized and truncated
     * @return {@code ABORT} if the message must be passed again, {@code BREAK} if the poll must end after it
     */
    Action onMessage(
            final Session session,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final int lengthSent) {
        final int templateId = templateId(buffer, offset, length);
        if (!carriesRecords(templateId)) {
            return onAnyMessage(session, buffer, offset, length, lengthSent);
        }
        if (!bulkWrites.mayRead(session, length)) {
            return Action.ABORT;
        }
        final int responsesBefore = session.responses().size();
        final Action action = onRecords(session, buffer, offset, length, lengthSent);
        if (session.responses().size() > responsesBefore) {
            // All parts of a batch reach the journal with the last one.
            final int batchLength = templateId == AppendDecoder.TEMPLATE_ID
                    ? appendRequest.header().payloadLength()
                    : 0;
            bulkWrites.onRead(session, Math.max(length, batchLength));
        }
        return action;
    }

    private static boolean carriesRecords(final int templateId) {
        return templateId == WriteDecoder.TEMPLATE_ID
                || templateId == WriteRunDecoder.TEMPLATE_ID
                || templateId == AppendDecoder.TEMPLATE_ID
                || templateId == OpenAndWriteDecoder.TEMPLATE_ID;
    }

    private Action onRecords(
            final Session session,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final int lengthSent) {
        if (length >= WireLimits.WRITE_FIXED_LENGTH
                && buffer.getLong(offset, WriteDecoder.BYTE_ORDER) == WRITE_HEADER) {
            onWrite(
                    session,
                    buffer,
                    offset + WireLimits.HEADER_LENGTH,
                    WriteDecoder.BLOCK_LENGTH,
                    lengthSent - WireLimits.HEADER_LENGTH);
            return Action.CONTINUE;
        }
        return onAnyMessage(session, buffer, offset, length, lengthSent);
    }

    private Action onAnyMessage(
            final Session session,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final int lengthSent) {
        if (length < WireLimits.HEADER_LENGTH) {
            handler.onMalformed(session, 0, 0);
            return Action.CONTINUE;
        }
        header.wrap(buffer, offset);
        final int templateId = header.templateId();
        final int body = offset + WireLimits.HEADER_LENGTH;
        final int bodyLength = length - WireLimits.HEADER_LENGTH;
        if (header.schemaId() != WriteDecoder.SCHEMA_ID || !SchemaHistory.WIRE.reads(header.version())) {
            handler.onMalformed(session, 0, templateId);
        } else if (templateId == HelloDecoder.TEMPLATE_ID) {
            onHello(session, buffer, body, bodyLength);
        } else if (templateId == WriteRunDecoder.TEMPLATE_ID) {
            if (lengthSent == length && tryDecodeWriteRun(buffer, body, bodyLength)) {
                return handler.onWriteRun(session, writeRunRequest) ? Action.CONTINUE : Action.ABORT;
            }
            handler.onMalformed(session, 0, templateId);
        } else if (templateId == AppendDecoder.TEMPLATE_ID) {
            return onAppend(session, buffer, body, bodyLength, lengthSent > length);
        } else if (templateId == OpenDecoder.TEMPLATE_ID) {
            onOpen(session, buffer, body, bodyLength);
            opens = (opens + 1) % OPENS_PER_POLL_MAX;
            return opens == 0 ? Action.BREAK : Action.CONTINUE;
        } else if (templateId == OpenAndWriteDecoder.TEMPLATE_ID) {
            if (lengthSent == length && tryDecodeOpenAndWrite(buffer, body, bodyLength)) {
                handler.onOpenAndWrite(session, openAndWrite.correlationId(), openRequest, appendRequest);
                return Action.BREAK;
            }
            handler.onMalformed(session, 0, templateId);
        } else {
            onRequest(session, templateId, buffer, body, bodyLength, lengthSent - WireLimits.HEADER_LENGTH);
        }
        return Action.CONTINUE;
    }

    private void onRequest(
            final Session session,
            final int templateId,
            final DirectBuffer buffer,
            final int body,
            final int bodyLength,
            final int bodyLengthSent) {
        switch (templateId) {
            case WriteDecoder.TEMPLATE_ID:
                if (header.blockLength() == actingLength(WriteDecoder.BLOCK_LENGTH)
                        && bodyLength >= header.blockLength() + PAYLOAD_HEAD) {
                    onWrite(session, buffer, body, header.blockLength(), bodyLengthSent);
                } else {
                    handler.onMalformed(session, 0, templateId);
                }
                break;
            case ReadDecoder.TEMPLATE_ID:
                onRead(session, buffer, body, bodyLength);
                break;
            case ReadByHandleDecoder.TEMPLATE_ID:
                onReadByHandle(session, buffer, body, bodyLength);
                break;
            case IdentifyDecoder.TEMPLATE_ID:
                onIdentify(session, buffer, body, bodyLength);
                break;
            case CloseDecoder.TEMPLATE_ID:
                onClose(session, buffer, body, bodyLength);
                break;
            case PinDecoder.TEMPLATE_ID:
                onPin(session, buffer, body, bodyLength);
                break;
            case PendingWriteDecoder.TEMPLATE_ID:
                onPendingWrite(session, buffer, body, bodyLength);
                break;
            case TrimDecoder.TEMPLATE_ID:
                onTrim(session, buffer, body, bodyLength);
                break;
            default:
                onRequestWithoutFields(session, templateId, bodyLength);
                break;
        }
    }

    /** Handles the requests of which no field is read, and the unknown ones. */
    private void onRequestWithoutFields(final Session session, final int templateId, final int bodyLength) {
        if (templateId == KeepAliveDecoder.TEMPLATE_ID && isBlock(KeepAliveDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onKeepAlive(session);
        } else if (templateId == GoodbyeDecoder.TEMPLATE_ID && isBlock(GoodbyeDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onGoodbye(session);
        } else if (templateId == UseOffsetsDecoder.TEMPLATE_ID && isBlock(UseOffsetsDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onUseOffsets(session);
        } else if (templateId == UseWriteRunsDecoder.TEMPLATE_ID
                && isBlock(UseWriteRunsDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onUseWriteRuns(session);
        } else {
            handler.onMalformed(session, 0, templateId);
        }
    }

    private boolean tryDecodeWriteRun(final DirectBuffer buffer, final int body, final int bodyLength) {
        final int blockLength = actingLength(WriteRunDecoder.BLOCK_LENGTH);
        if (!endsWithRecords(buffer, body, blockLength, bodyLength)) {
            return false;
        }
        writeRun.wrap(buffer, body, blockLength, header.version());
        return writeRunRequest
                .header(writeRun.handle(), writeRun.token(), writeRun.sequence())
                .tryWrap(buffer, body + blockLength + PAYLOAD_HEAD, bodyLength - blockLength - PAYLOAD_HEAD);
    }

    /** Returns whether the message consists of a block of this length and one field of packed records. */
    private boolean endsWithRecords(
            final DirectBuffer buffer, final int body, final int blockLength, final int bodyLength) {
        final int recordsLength = bodyLength - blockLength - PAYLOAD_HEAD;
        return header.blockLength() == blockLength
                && recordsLength >= 0
                && recordsLength == buffer.getInt(body + blockLength, AppendDecoder.BYTE_ORDER);
    }

    private Action onAppend(
            final Session session,
            final DirectBuffer buffer,
            final int body,
            final int bodyLength,
            final boolean isTruncated) {
        if (isTruncated || !tryDecodeAppend(buffer, body, bodyLength)) {
            handler.onMalformed(session, 0, AppendDecoder.TEMPLATE_ID);
            return Action.CONTINUE;
        }
        if (!handler.onAppend(session, appendRequest)) {
            return Action.ABORT;
        }
        return appendRequest.isLongerThanRecord() ? Action.BREAK : Action.CONTINUE;
    }

    private boolean tryDecodeAppend(final DirectBuffer buffer, final int body, final int bodyLength) {
        final int blockLength = actingLength(AppendDecoder.BLOCK_LENGTH);
        final int recordsLength = bodyLength - blockLength - PAYLOAD_HEAD;
        if (!endsWithRecords(buffer, body, blockLength, bodyLength)) {
            return false;
        }
        append.wrap(buffer, body, blockLength, header.version());
        appendRequest
                .header()
                .target(append.handle(), append.token(), append.sequence(), append.offsetExpected())
                .content(append.count(), append.length(), append.flags());
        return appendRequest.tryWrap(append.index(), buffer, body + blockLength + PAYLOAD_HEAD, recordsLength);
    }

    private boolean tryDecodeOpenAndWrite(final DirectBuffer buffer, final int body, final int bodyLength) {
        final int blockLength = actingLength(OpenAndWriteDecoder.BLOCK_LENGTH);
        if (header.blockLength() != blockLength || bodyLength < blockLength + NAME_HEAD) {
            return false;
        }
        openAndWrite.wrap(buffer, body, blockLength, header.version());
        final int name = body + blockLength + NAME_HEAD;
        final int nameLength = openAndWrite.resourceLength();
        final int records = name + nameLength + PAYLOAD_HEAD;
        final int recordsLength = body + bodyLength - records;
        if (recordsLength < 0 || recordsLength != buffer.getInt(name + nameLength, OpenAndWriteDecoder.BYTE_ORDER)) {
            return false;
        }
        openRequest
                .name(buffer, name, nameLength)
                .grant(openAndWrite.token(), openAndWrite.clientId(), openAndWrite.seal());
        return appendRequest.tryWrapFirst(
                openAndWrite.token(), openAndWrite.offsetExpected(), buffer, records, recordsLength);
    }

    private void onTrim(final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        if (!isBlock(TrimDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onMalformed(session, 0, TrimDecoder.TEMPLATE_ID);
            return;
        }
        trim.wrap(buffer, body, header.blockLength(), header.version());
        handler.onTrim(
                session,
                trimRequest.set(
                        trim.correlationId(), trim.handle(), trim.token(), trim.sequence(), trim.offsetBefore()));
    }

    private void onHello(final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        if (!isBlock(HelloDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onMalformed(session, 0, HelloDecoder.TEMPLATE_ID);
            return;
        }
        hello.wrap(buffer, body, header.blockLength(), header.version());
        handler.onHello(session, hello.correlationId(), hello.clientId(), hello.protocolVersion());
    }

    /** The label names the session, so the message's clientId is not read. */
    private void onIdentify(final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        final int labelLength = nameLength(buffer, body, IdentifyDecoder.BLOCK_LENGTH, bodyLength);
        if (labelLength < 0) {
            handler.onMalformed(session, 0, IdentifyDecoder.TEMPLATE_ID);
            return;
        }
        handler.onIdentify(session, buffer, body + header.blockLength() + NAME_HEAD, labelLength);
    }

    private void onOpen(final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        final int nameLength = nameLength(buffer, body, OpenDecoder.BLOCK_LENGTH, bodyLength);
        if (nameLength < 0) {
            handler.onMalformed(session, 0, OpenDecoder.TEMPLATE_ID);
            return;
        }
        open.wrap(buffer, body, header.blockLength(), header.version());
        openRequest
                .name(buffer, body + header.blockLength() + NAME_HEAD, nameLength)
                .grant(open.token(), open.clientId(), open.seal());
        handler.onOpen(session, open.correlationId(), openRequest);
    }

    /** Reads the fields at their offsets: wrapping a flyweight costs more than all of them. */
    private void onWrite(
            final Session session,
            final DirectBuffer buffer,
            final int body,
            final int blockLength,
            final int bodyLengthSent) {
        final int payloadLength = bodyLengthSent - blockLength - PAYLOAD_HEAD;
        if (payloadLength != buffer.getInt(body + blockLength, WriteDecoder.BYTE_ORDER)) {
            handler.onMalformed(session, 0, WriteDecoder.TEMPLATE_ID);
            return;
        }
        writeRequest
                .header(
                        buffer.getInt(body + WriteDecoder.handleEncodingOffset(), WriteDecoder.BYTE_ORDER),
                        buffer.getLong(body + WriteDecoder.tokenEncodingOffset(), WriteDecoder.BYTE_ORDER),
                        buffer.getLong(body + WriteDecoder.sequenceEncodingOffset(), WriteDecoder.BYTE_ORDER),
                        buffer.getInt(body + WriteDecoder.payloadCrcEncodingOffset(), WriteDecoder.BYTE_ORDER))
                .payload(buffer, body + blockLength + PAYLOAD_HEAD, payloadLength);
        handler.onWrite(session, writeRequest);
    }

    private void onClose(final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        if (!isBlock(CloseDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onMalformed(session, 0, CloseDecoder.TEMPLATE_ID);
            return;
        }
        close.wrap(buffer, body, header.blockLength(), header.version());
        handler.onClose(session, close.handle(), close.token());
    }

    private void onPin(final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        if (!isBlock(PinDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onMalformed(session, 0, PinDecoder.TEMPLATE_ID);
            return;
        }
        pin.wrap(buffer, body, header.blockLength(), header.version());
        handler.onPin(session, pin.token());
    }

    private void onPendingWrite(
            final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        if (!isBlock(PendingWriteDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onMalformed(session, 0, PendingWriteDecoder.TEMPLATE_ID);
            return;
        }
        pending.wrap(buffer, body, header.blockLength(), header.version());
        handler.onPendingWrite(
                session, pending.token(), pending.sequence(), pending.payloadLength(), (int) pending.payloadCrc());
    }

    private void onRead(final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        final int nameLength = nameLength(buffer, body, ReadDecoder.BLOCK_LENGTH, bodyLength);
        if (nameLength < 0) {
            handler.onMalformed(session, 0, ReadDecoder.TEMPLATE_ID);
            return;
        }
        read.wrap(buffer, body, header.blockLength(), header.version());
        openRequest.name(buffer, body + header.blockLength() + NAME_HEAD, nameLength);
        handler.onRead(session, read.correlationId(), openRequest);
    }

    private void onReadByHandle(
            final Session session, final DirectBuffer buffer, final int body, final int bodyLength) {
        if (!isBlock(ReadByHandleDecoder.BLOCK_LENGTH, bodyLength)) {
            handler.onMalformed(session, 0, ReadByHandleDecoder.TEMPLATE_ID);
            return;
        }
        readByHandle.wrap(buffer, body, header.blockLength(), header.version());
        handler.onReadByHandle(session, readByHandle.correlationId(), readByHandle.handle());
    }

    private boolean isBlock(final int blockLength, final int bodyLength) {
        return header.blockLength() == actingLength(blockLength) && bodyLength == header.blockLength();
    }

    /** Length of the name that ends the message, or -1 if the lengths do not fit each other. */
    private int nameLength(final DirectBuffer buffer, final int body, final int newestLength, final int bodyLength) {
        final int blockLength = actingLength(newestLength);
        if (header.blockLength() != blockLength || bodyLength < blockLength + NAME_HEAD) {
            return -1;
        }
        final int nameLength = buffer.getShort(body + blockLength, OpenDecoder.BYTE_ORDER) & 0xFFFF;
        return bodyLength == blockLength + NAME_HEAD + nameLength ? nameLength : -1;
    }

    /** The block length of the current message in the version that its header names. */
    private int actingLength(final int newestLength) {
        return SchemaHistory.WIRE.blockLength(header.templateId(), header.version(), newestLength);
    }
}
