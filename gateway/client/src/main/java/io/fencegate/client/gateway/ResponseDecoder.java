package io.fencegate.client.gateway;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.wire.LastRecordDecoder;
import io.fencegate.codecs.wire.LastRecordWithOffsetDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.OpenRefusedDecoder;
import io.fencegate.codecs.wire.OpenedAndWrittenDecoder;
import io.fencegate.codecs.wire.OpenedDecoder;
import io.fencegate.codecs.wire.OpenedWithOffsetsDecoder;
import io.fencegate.codecs.wire.PayloadEncodingDecoder;
import io.fencegate.codecs.wire.RequestRefusedDecoder;
import io.fencegate.codecs.wire.TrimmedDecoder;
import io.fencegate.codecs.wire.WelcomeDecoder;
import io.fencegate.codecs.wire.WriteAcceptedDecoder;
import io.fencegate.codecs.wire.WriteRefusedDecoder;
import io.fencegate.codecs.wire.WriteRunAcceptedDecoder;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/** Decodes a gateway's responses on the client's thread. It reports what it cannot read, and never throws. */
final class ResponseDecoder implements FragmentHandler {
    private static final int ACCEPTED_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + WriteAcceptedDecoder.BLOCK_LENGTH;
    private static final long ACCEPTED_HEADER =
            WireTemplates.headerOf(WriteAcceptedDecoder.TEMPLATE_ID, WriteAcceptedDecoder.BLOCK_LENGTH);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final WelcomeDecoder welcome = new WelcomeDecoder();
    private final OpenedDecoder opened = new OpenedDecoder();
    private final OpenedWithOffsetsDecoder openedWithOffsets = new OpenedWithOffsetsDecoder();
    private final OpenedAndWrittenDecoder written = new OpenedAndWrittenDecoder();
    private final OpenRefusedDecoder openRefused = new OpenRefusedDecoder();

    private final WriteRunAcceptedDecoder runAccepted = new WriteRunAcceptedDecoder();
    private final WriteRefusedDecoder refused = new WriteRefusedDecoder();
    private final LastRecordDecoder lastRecord = new LastRecordDecoder();
    private final LastRecordWithOffsetDecoder lastRecordWithOffset = new LastRecordWithOffsetDecoder();
    private final TrimmedDecoder trimmed = new TrimmedDecoder();
    private final RequestRefusedDecoder requestRefused = new RequestRefusedDecoder();
    private final GatewayResponseHandler handler;

    ResponseDecoder(final GatewayResponseHandler handler) {
        this.handler = handler;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header ignored) {
        final boolean isAccepted = length >= ACCEPTED_LENGTH
                && buffer.getLong(offset, WriteAcceptedDecoder.BYTE_ORDER) == ACCEPTED_HEADER
                && onWriteAccepted(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        if (!isAccepted) {
            onAnyMessage(buffer, offset, length);
        }
    }

    private void onAnyMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            handler.onUnreadable("length=" + length);
            return;
        }
        header.wrap(buffer, offset);
        final int bodyLength = length - MessageHeaderDecoder.ENCODED_LENGTH;
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.blockLength() > bodyLength
                || !dispatch(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, bodyLength)) {
            handler.onUnreadable("schemaId=" + header.schemaId() + " templateId=" + header.templateId() + " version="
                    + header.version() + " length=" + length);
        }
    }

    private boolean dispatch(final DirectBuffer buffer, final int body, final int bodyLength) {
        switch (header.templateId()) {
            case WriteAcceptedDecoder.TEMPLATE_ID:
                return !isShorterThan(WriteAcceptedDecoder.BLOCK_LENGTH) && onWriteAccepted(buffer, body);
            case WriteRunAcceptedDecoder.TEMPLATE_ID:
                return onWriteRunAccepted(buffer, body);
            case WriteRefusedDecoder.TEMPLATE_ID:
                return onWriteRefused(buffer, body);
            case WelcomeDecoder.TEMPLATE_ID:
                return onWelcome(buffer, body);
            case OpenedDecoder.TEMPLATE_ID:
                return onOpened(buffer, body);
            case OpenedWithOffsetsDecoder.TEMPLATE_ID:
                return onOpenedWithOffsets(buffer, body);
            case OpenedAndWrittenDecoder.TEMPLATE_ID:
                return onOpenedAndWritten(buffer, body);
            case OpenRefusedDecoder.TEMPLATE_ID:
                return onOpenRefused(buffer, body);
            case LastRecordDecoder.TEMPLATE_ID:
                return onLastRecord(buffer, body, bodyLength);
            case LastRecordWithOffsetDecoder.TEMPLATE_ID:
                return onLastRecordWithOffset(buffer, body, bodyLength);
            case TrimmedDecoder.TEMPLATE_ID:
                return onTrimmed(buffer, body);
            case RequestRefusedDecoder.TEMPLATE_ID:
                return onRequestRefused(buffer, body);
            default:
                return false;
        }
    }

    private boolean isShorterThan(final int blockLength) {
        return header.blockLength() < blockLength;
    }

    /** Reads the fields at their offsets: wrapping a flyweight costs more than all of them. */
    private boolean onWriteAccepted(final DirectBuffer buffer, final int body) {
        final Verdict verdict =
                Verdict.ofCode(buffer.getByte(body + WriteAcceptedDecoder.verdictEncodingOffset()) & 0xFF);
        if (verdict != Verdict.ACCEPTED && verdict != Verdict.DUPLICATE) {
            return false;
        }
        handler.onWriteAccepted(
                buffer.getInt(body + WriteAcceptedDecoder.handleEncodingOffset(), WriteAcceptedDecoder.BYTE_ORDER),
                buffer.getLong(body + WriteAcceptedDecoder.tokenEncodingOffset(), WriteAcceptedDecoder.BYTE_ORDER),
                buffer.getLong(body + WriteAcceptedDecoder.sequenceEncodingOffset(), WriteAcceptedDecoder.BYTE_ORDER),
                verdict,
                buffer.getLong(body + WriteAcceptedDecoder.generationEncodingOffset(), WriteAcceptedDecoder.BYTE_ORDER),
                buffer.getLong(body + WriteAcceptedDecoder.positionEncodingOffset(), WriteAcceptedDecoder.BYTE_ORDER));
        return true;
    }

    private boolean onWriteRunAccepted(final DirectBuffer buffer, final int body) {
        if (isShorterThan(WriteRunAcceptedDecoder.BLOCK_LENGTH)) {
            return false;
        }
        final WriteRunAcceptedDecoder run = runAccepted.wrap(buffer, body, header.blockLength(), header.version());
        if (run.count() < 2) {
            return false;
        }
        handler.onWriteRunAccepted(
                run.handle(), run.token(), run.sequence(), run.count(), run.generation(), run.position());
        return true;
    }

    private boolean onWriteRefused(final DirectBuffer buffer, final int body) {
        if (isShorterThan(WriteRefusedDecoder.BLOCK_LENGTH)) {
            return false;
        }
        refused.wrap(buffer, body, header.blockLength(), header.version());
        final Verdict verdict = Verdict.ofCode(refused.verdict());
        if (verdict == null || verdict.isSuccess()) {
            return false;
        }
        handler.onWriteRefused(
                refused.handle(),
                refused.token(),
                refused.sequence(),
                verdict,
                refused.fenceToken(),
                refused.fenceClientId(),
                refused.sequenceExpected());
        return true;
    }

    private boolean onWelcome(final DirectBuffer buffer, final int body) {
        if (isShorterThan(WelcomeDecoder.BLOCK_LENGTH)) {
            return false;
        }
        welcome.wrap(buffer, body, header.blockLength(), header.version());
        if (welcome.payloadLengthMax() <= 0 || welcome.answersPendingMax() <= 0) {
            return false;
        }
        handler.onWelcome(
                welcome.correlationId(),
                welcome.journalId(),
                welcome.generation(),
                welcome.payloadLengthMax(),
                welcome.answersPendingMax());
        return true;
    }

    private boolean onOpened(final DirectBuffer buffer, final int body) {
        if (isShorterThan(OpenedDecoder.BLOCK_LENGTH)) {
            return false;
        }
        opened.wrap(buffer, body, header.blockLength(), header.version());
        final Opened found = new Opened(
                opened.handle(),
                opened.token(),
                opened.sequenceLast(),
                (int) opened.runningCrc(),
                opened.lastToken(),
                opened.lastSequence(),
                opened.lastGeneration(),
                opened.lastPosition());
        handler.onOpened(opened.correlationId(), found, WriterSession.NO_OFFSETS);
        return true;
    }

    private boolean onOpenedWithOffsets(final DirectBuffer buffer, final int body) {
        if (isShorterThan(OpenedWithOffsetsDecoder.BLOCK_LENGTH)) {
            return false;
        }
        openedWithOffsets.wrap(buffer, body, header.blockLength(), header.version());
        if (openedWithOffsets.offsetBase() + openedWithOffsets.sequenceLast() < 0) {
            return false;
        }
        final Opened found = new Opened(
                openedWithOffsets.handle(),
                openedWithOffsets.token(),
                openedWithOffsets.sequenceLast(),
                (int) openedWithOffsets.runningCrc(),
                openedWithOffsets.lastToken(),
                openedWithOffsets.lastSequence(),
                openedWithOffsets.lastGeneration(),
                openedWithOffsets.lastPosition());
        handler.onOpened(openedWithOffsets.correlationId(), found, openedWithOffsets.offsetBase());
        return true;
    }

    private boolean onOpenedAndWritten(final DirectBuffer buffer, final int body) {
        if (isShorterThan(OpenedAndWrittenDecoder.BLOCK_LENGTH)) {
            return false;
        }
        written.wrap(buffer, body, header.blockLength(), header.version());
        if (written.offsetBase() < 0 || written.sequenceLast() <= 0) {
            return false;
        }
        final Opened found = new Opened(
                written.handle(),
                written.token(),
                written.sequenceLast(),
                (int) written.runningCrc(),
                written.token(),
                written.sequenceLast(),
                written.generation(),
                written.position());
        handler.onOpenedAndWritten(written.correlationId(), found, written.offsetBase());
        return true;
    }

    private boolean onOpenRefused(final DirectBuffer buffer, final int body) {
        if (isShorterThan(OpenRefusedDecoder.BLOCK_LENGTH)) {
            return false;
        }
        openRefused.wrap(buffer, body, header.blockLength(), header.version());
        final Verdict verdict = Verdict.ofCode(openRefused.verdict());
        if (verdict == null || verdict.isSuccess()) {
            return false;
        }
        handler.onOpenRefused(
                openRefused.correlationId(),
                verdict,
                openRefused.fenceToken(),
                openRefused.fenceClientId(),
                openRefused.proof());
        return true;
    }

    private boolean onLastRecord(final DirectBuffer buffer, final int body, final int bodyLength) {
        if (isShorterThan(LastRecordDecoder.BLOCK_LENGTH) || !hasWholePayload(buffer, body, bodyLength)) {
            return false;
        }
        final LastRecordDecoder last = lastRecord.wrap(buffer, body, header.blockLength(), header.version());
        handler.onLastRecord(
                last.correlationId(),
                new GatewayReply.RecordPlace(last.token(), last.sequence(), last.generation(), last.position()),
                WireLimits.NO_OFFSET,
                (int) last.payloadCrc(),
                buffer,
                body + payloadStart(),
                last.payloadLength());
        return true;
    }

    private boolean onLastRecordWithOffset(final DirectBuffer buffer, final int body, final int bodyLength) {
        if (isShorterThan(LastRecordWithOffsetDecoder.BLOCK_LENGTH) || !hasWholePayload(buffer, body, bodyLength)) {
            return false;
        }
        final LastRecordWithOffsetDecoder last =
                lastRecordWithOffset.wrap(buffer, body, header.blockLength(), header.version());
        handler.onLastRecord(
                last.correlationId(),
                new GatewayReply.RecordPlace(last.token(), last.sequence(), last.generation(), last.position()),
                last.recordOffset(),
                (int) last.payloadCrc(),
                buffer,
                body + payloadStart(),
                last.payloadLength());
        return true;
    }

    private boolean hasWholePayload(final DirectBuffer buffer, final int body, final int bodyLength) {
        if (payloadStart() > bodyLength) {
            return false;
        }
        final int payloadLength = buffer.getInt(body + header.blockLength(), PayloadEncodingDecoder.BYTE_ORDER);
        return payloadLength >= 0 && payloadLength <= bodyLength - payloadStart();
    }

    private int payloadStart() {
        return header.blockLength() + PayloadEncodingDecoder.varDataEncodingOffset();
    }

    private boolean onTrimmed(final DirectBuffer buffer, final int body) {
        if (isShorterThan(TrimmedDecoder.BLOCK_LENGTH)) {
            return false;
        }
        trimmed.wrap(buffer, body, header.blockLength(), header.version());
        final Verdict verdict = Verdict.ofCode(trimmed.verdict());
        if (verdict == null || verdict.isSuccess() && verdict != Verdict.ACCEPTED) {
            return false;
        }
        handler.onTrimmed(
                trimmed.correlationId(), verdict, trimmed.fenceToken(), trimmed.fenceClientId(), trimmed.offsetNext());
        return true;
    }

    private boolean onRequestRefused(final DirectBuffer buffer, final int body) {
        if (isShorterThan(RequestRefusedDecoder.BLOCK_LENGTH)) {
            return false;
        }
        requestRefused.wrap(buffer, body, header.blockLength(), header.version());
        final Verdict verdict = Verdict.ofCode(requestRefused.verdict());
        if (verdict == null || verdict.isSuccess()) {
            return false;
        }
        handler.onRequestRefused(requestRefused.correlationId(), requestRefused.templateId(), verdict);
        return true;
    }
}
