package io.fencegate.storage.eventloop;

import io.aeron.logbuffer.BufferClaim;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.LastRecordEncoder;
import io.fencegate.codecs.wire.LastRecordWithOffsetEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenedAndWrittenEncoder;
import io.fencegate.codecs.wire.OpenedEncoder;
import io.fencegate.codecs.wire.OpenedWithOffsetsEncoder;
import io.fencegate.codecs.wire.PayloadEncodingEncoder;
import io.fencegate.codecs.wire.TrimmedEncoder;
import io.fencegate.codecs.wire.WelcomeEncoder;
import io.fencegate.codecs.wire.WriteAcceptedEncoder;
import io.fencegate.codecs.wire.WriteRunAcceptedEncoder;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.RecordReader;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseKind;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes responses directly in the client's term buffer. A read's payload is copied from the current segment, or waits
 * until it has been fetched from an older one. Event loop only; does not allocate.
 */
final class ResponsePublisher implements ResponseSink {
    private static final int PAYLOAD_HEAD = PayloadEncodingEncoder.varDataEncodingOffset();
    private static final int FIXED_LENGTH_MAX =
            WireLimits.HEADER_LENGTH + LastRecordWithOffsetEncoder.BLOCK_LENGTH + PAYLOAD_HEAD;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WelcomeEncoder welcome = new WelcomeEncoder();
    private final OpenedEncoder opened = new OpenedEncoder();
    private final WriteAcceptedEncoder writeAccepted = new WriteAcceptedEncoder();
    private final WriteRunAcceptedEncoder writeRunAccepted = new WriteRunAcceptedEncoder();
    private final LastRecordEncoder lastRecord = new LastRecordEncoder();
    private final OpenedWithOffsetsEncoder openedWithOffsets = new OpenedWithOffsetsEncoder();
    private final LastRecordWithOffsetEncoder lastRecordWithOffset = new LastRecordWithOffsetEncoder();
    private final OpenedAndWrittenEncoder openedAndWritten = new OpenedAndWrittenEncoder();
    private final TrimmedEncoder trimmed = new TrimmedEncoder();
    private final UnsafeBuffer fixed = new UnsafeBuffer(new byte[FIXED_LENGTH_MAX]);
    private final RecordView record = new RecordView();
    private final BufferClaim claim = new BufferClaim();
    private final ResponseTarget target;
    private final RefusalPublisher refusals;
    private final GatewayFacts info;
    private final RecordReader journal;
    private final OlderRecords olderRecords;
    private final FenceTable fences;

    /**
     * Creates the publisher.
     *
     * @param info the fields of a {@code Welcome}
     * @param journal reads records of the current segment
     * @param olderRecords fetches records of older segments
     * @param fences locates each resource's last record
     */
    ResponsePublisher(
            final ResponseTarget target,
            final GatewayFacts info,
            final RecordReader journal,
            final OlderRecords olderRecords,
            final FenceTable fences) {
        this.target = target;
        this.info = info;
        this.journal = journal;
        this.olderRecords = olderRecords;
        this.fences = fences;
        refusals = new RefusalPublisher(target);
    }

    @Override
    public Result onResponse(final Session session, final PendingResponse response, final long durablePosition) {
        if (response.kind() != ResponseKind.WRITE_ACCEPTED) {
            return onOther(session, response, durablePosition);
        }
        final int count = session.responses().runLength();
        return count == 1 ? writeAccepted(response) : writeRunAccepted(response, count);
    }

    private Result onOther(final Session session, final PendingResponse response, final long durablePosition) {
        switch (response.kind()) {
            case LAST_RECORD:
                return lastRecord(session, response, durablePosition);
            case OPENED:
                return session.usesOffsets() && response.hasOffset() ? openedWithOffsets(response) : opened(response);
            case OPENED_AND_WRITTEN:
                return openedAndWritten(response);
            case TRIMMED:
                return trimmed(response);
            case WELCOME:
                return welcome(session, response);
            default:
                return refusals.onResponse(session, response, durablePosition);
        }
    }

    private Result writeAccepted(final PendingResponse response) {
        if (!tryClaim(WriteAcceptedEncoder.BLOCK_LENGTH)) {
            return Result.BLOCKED;
        }
        writeAccepted
                .wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .token(response.token())
                .sequence(response.sequence())
                .generation(response.record().generation())
                .position(response.record().position())
                .handle(response.handle())
                .verdict((short) response.verdict().code());
        claim.commit();
        return Result.SENT;
    }

    private Result writeRunAccepted(final PendingResponse first, final int count) {
        if (!tryClaim(WriteRunAcceptedEncoder.BLOCK_LENGTH)) {
            return Result.BLOCKED;
        }
        writeRunAccepted
                .wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .token(first.token())
                .sequence(first.sequence())
                .generation(first.record().generation())
                .position(first.record().position())
                .handle(first.handle())
                .count(count);
        claim.commit();
        return Result.SENT;
    }

    private Result lastRecord(final Session session, final PendingResponse response, final long durablePosition) {
        if (!target.hasRoom()) {
            // Reading and verifying a record in every cycle, without being able to send it, would slow all clients.
            olderRecords.dropClaims(session);
            return Result.BLOCKED;
        }
        session.unblocked();
        if (!target.hasRoomInCycle()) {
            return Result.WAITS;
        }
        final RecordRef ref = response.record();
        if (journal.read(ref.generation(), ref.position(), ref.locator(), record)) {
            // A snapshot's chunk is not the resource's value. The client looks for that by offset.
            return record.flags() == RecordFlags.NONE
                    ? lastRecord(session, response, record.bytes())
                    : refuseRead(session, response, Verdict.UNSUPPORTED, durablePosition);
        }
        final OlderRecordSlot fetched = olderRecords.find(session, ref);
        if (fetched == null) {
            return Result.WAITS;
        }
        if (!fetched.isFound()) {
            final long positionGone = ref.position();
            final Verdict refusal = fetched.refusal();
            fetched.release(session);
            response.refreshLastRecord(fences);
            if (ref.position() != positionGone) {
                // Retention may have removed it after a newer write. The newer record is an equally valid response.
                return Result.WAITS;
            }
            return refuseRead(session, response, refusal, durablePosition);
        }
        final Result result = lastRecord(session, response, fetched.payload());
        if (result == Result.SENT) {
            // Not earlier: if the slot were reused, this session would have to wait for the disk again.
            fetched.release(session);
        }
        return result;
    }

    private Result refuseRead(
            final Session session, final PendingResponse response, final Verdict verdict, final long durablePosition) {
        response.requestRefused(verdict, response.correlationId(), response.templateId());
        return refusals.onResponse(session, response, durablePosition);
    }

    private Result lastRecord(final Session session, final PendingResponse response, final DirectBuffer payload) {
        final int lengthOffset = session.usesOffsets() && response.hasOffset()
                ? encodeLastRecordWithOffset(response)
                : encodeLastRecord(response);
        fixed.putInt(lengthOffset, payload.capacity(), LastRecordEncoder.BYTE_ORDER);
        final long position = target.offer(fixed, lengthOffset + PAYLOAD_HEAD, payload);
        target.sent(payload.capacity());
        return position < 0 ? Result.BLOCKED : Result.SENT;
    }

    /** Returns the end of the block. */
    private int encodeLastRecord(final PendingResponse response) {
        return lastRecord
                .wrapAndApplyHeader(fixed, 0, header)
                .correlationId(response.correlationId())
                .token(response.token())
                .sequence(response.sequence())
                .generation(response.record().generation())
                .position(response.record().position())
                .handle(response.handle())
                .payloadCrc(response.crc() & 0xFFFF_FFFFL)
                .limit();
    }

    /** Returns the end of the block. */
    private int encodeLastRecordWithOffset(final PendingResponse response) {
        return lastRecordWithOffset
                .wrapAndApplyHeader(fixed, 0, header)
                .correlationId(response.correlationId())
                .token(response.token())
                .sequence(response.sequence())
                .generation(response.record().generation())
                .position(response.record().position())
                .recordOffset(response.offset())
                .handle(response.handle())
                .payloadCrc(response.crc() & 0xFFFF_FFFFL)
                .limit();
    }

    private Result openedWithOffsets(final PendingResponse response) {
        if (!tryClaim(OpenedWithOffsetsEncoder.BLOCK_LENGTH)) {
            return Result.BLOCKED;
        }
        openedWithOffsets
                .wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(response.correlationId())
                .token(response.token())
                .sequenceLast(response.sequenceLast())
                .lastToken(response.lastToken())
                .lastSequence(response.sequence())
                .lastGeneration(response.record().generation())
                .lastPosition(response.record().position())
                .offsetBase(response.offset())
                .handle(response.handle())
                .runningCrc(response.crc() & 0xFFFF_FFFFL);
        claim.commit();
        return Result.SENT;
    }

    private Result openedAndWritten(final PendingResponse response) {
        if (!tryClaim(OpenedAndWrittenEncoder.BLOCK_LENGTH)) {
            return Result.BLOCKED;
        }
        openedAndWritten
                .wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(response.correlationId())
                .token(response.token())
                .sequenceLast(response.sequenceLast())
                .generation(response.record().generation())
                .position(response.record().position())
                .offsetBase(response.offset())
                .handle(response.handle())
                .runningCrc(response.crc() & 0xFFFF_FFFFL);
        claim.commit();
        return Result.SENT;
    }

    private Result trimmed(final PendingResponse response) {
        if (!tryClaim(TrimmedEncoder.BLOCK_LENGTH)) {
            return Result.BLOCKED;
        }
        trimmed.wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(response.correlationId())
                .fenceToken(response.fenceToken())
                .fenceClientId(response.fenceClientId())
                .offsetNext(response.offset())
                .verdict((short) response.verdict().code());
        claim.commit();
        return Result.SENT;
    }

    private Result opened(final PendingResponse response) {
        if (!tryClaim(OpenedEncoder.BLOCK_LENGTH)) {
            return Result.BLOCKED;
        }
        opened.wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(response.correlationId())
                .token(response.token())
                .sequenceLast(response.sequenceLast())
                .lastToken(response.lastToken())
                .lastSequence(response.sequence())
                .lastGeneration(response.record().generation())
                .lastPosition(response.record().position())
                .handle(response.handle())
                .runningCrc(response.crc() & 0xFFFF_FFFFL);
        claim.commit();
        return Result.SENT;
    }

    private Result welcome(final Session session, final PendingResponse response) {
        if (!tryClaim(WelcomeEncoder.BLOCK_LENGTH)) {
            return Result.BLOCKED;
        }
        welcome.wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(response.correlationId())
                .session(session.number())
                .journalId(info.journalId())
                .generation(info.generation())
                .payloadLengthMax(info.payloadLengthMax())
                .answersPendingMax(info.responsesPendingMax())
                .protocolVersion(session.protocolVersion());
        claim.commit();
        return Result.SENT;
    }

    private boolean tryClaim(final int blockLength) {
        return target.tryClaim(WireLimits.HEADER_LENGTH + blockLength, claim) >= 0;
    }
}
