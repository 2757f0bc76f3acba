package io.fencegate.storage.line;

import io.aeron.ExclusivePublication;
import io.aeron.logbuffer.BufferClaim;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.LastRecordEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenedEncoder;
import io.fencegate.codecs.wire.PayloadEncodingEncoder;
import io.fencegate.codecs.wire.WelcomeEncoder;
import io.fencegate.codecs.wire.WriteAcceptedEncoder;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.RecordReader;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.session.Answer;
import io.fencegate.storage.session.AnswerKind;
import io.fencegate.storage.session.Outlet;
import io.fencegate.storage.session.Session;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes responses directly in the client's term buffer. A read's payload is copied from the current segment, or waits
 * until it has been fetched from an older one. Event loop only; does not allocate.
 */
final class ResponsePublisher implements Outlet {
    private static final int FIXED_LENGTH =
            WireLimits.HEADER_LENGTH + LastRecordEncoder.BLOCK_LENGTH + PayloadEncodingEncoder.varDataEncodingOffset();

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WelcomeEncoder welcome = new WelcomeEncoder();
    private final OpenedEncoder opened = new OpenedEncoder();
    private final WriteAcceptedEncoder writeAccepted = new WriteAcceptedEncoder();
    private final LastRecordEncoder lastRecord = new LastRecordEncoder();
    private final UnsafeBuffer fixed = new UnsafeBuffer(new byte[FIXED_LENGTH]);
    private final RecordView record = new RecordView();
    private final BufferClaim claim = new BufferClaim();
    private final ResponseTarget way;
    private final RefusalPublisher refusals;
    private final GatewayFacts facts;
    private final RecordReader journal;
    private final OlderRecords older;
    private final FenceTable fences;

    /**
     * Creates the publisher.
     *
     * @param facts the fields of a {@code Welcome}
     * @param journal reads records of the current segment
     * @param older fetches records of older segments
     * @param fences locates each resource's last record
     */
    ResponsePublisher(
            final ResponseTarget way,
            final GatewayFacts facts,
            final RecordReader journal,
            final OlderRecords older,
            final FenceTable fences) {
        this.way = way;
        this.facts = facts;
        this.journal = journal;
        this.older = older;
        this.fences = fences;
        refusals = new RefusalPublisher(way);
    }

    @Override
    public Result onAnswer(final Session session, final Answer answer, final long durablePosition) {
        return answer.kind() == AnswerKind.WRITE_ACCEPTED
                ? writeAccepted(answer)
                : onOther(session, answer, durablePosition);
    }

    private Result onOther(final Session session, final Answer answer, final long durablePosition) {
        switch (answer.kind()) {
            case LAST_RECORD:
                return lastRecord(session, answer, durablePosition);
            case OPENED:
                return opened(answer);
            case WELCOME:
                return welcome(session, answer);
            default:
                return refusals.onAnswer(session, answer, durablePosition);
        }
    }

    private Result writeAccepted(final Answer answer) {
        final ExclusivePublication publication = way.publication();
        if (publication.tryClaim(WireLimits.HEADER_LENGTH + WriteAcceptedEncoder.BLOCK_LENGTH, claim) < 0) {
            return Result.BLOCKED;
        }
        writeAccepted
                .wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .token(answer.token())
                .sequence(answer.sequence())
                .generation(answer.record().generation())
                .position(answer.record().position())
                .handle(answer.handle())
                .verdict((short) answer.verdict().code());
        claim.commit();
        return Result.SENT;
    }

    private Result lastRecord(final Session session, final Answer answer, final long durablePosition) {
        if (way.publication().availableWindow() <= 0) {
            // Reading and verifying a record in every cycle, without being able to send it, would slow all clients.
            older.leave(session);
            return Result.BLOCKED;
        }
        session.unblocked();
        if (!way.hasRoomInTurn()) {
            return Result.WAITS;
        }
        final RecordRef ref = answer.record();
        if (journal.read(ref.generation(), ref.position(), ref.locator(), record)) {
            return lastRecord(answer, record.bytes());
        }
        final OlderRecord fetched = older.find(session, ref);
        if (fetched == null) {
            return Result.WAITS;
        }
        if (!fetched.isFound()) {
            final long positionGone = ref.position();
            final Verdict refusal = fetched.refusal();
            fetched.seen(session);
            answer.refreshLastRecord(fences);
            if (ref.position() != positionGone) {
                // Retention may have removed it after a newer write. The newer record is an equally valid response.
                return Result.WAITS;
            }
            answer.requestRefused(refusal, answer.correlationId(), answer.templateId());
            return refusals.onAnswer(session, answer, durablePosition);
        }
        final Result result = lastRecord(answer, fetched.payload());
        if (result == Result.SENT) {
            // Not earlier: if the slot were reused, this session would have to wait for the disk again.
            fetched.seen(session);
        }
        return result;
    }

    private Result lastRecord(final Answer answer, final DirectBuffer payload) {
        final RecordRef ref = answer.record();
        lastRecord
                .wrapAndApplyHeader(fixed, 0, header)
                .correlationId(answer.correlationId())
                .token(answer.token())
                .sequence(answer.sequence())
                .generation(ref.generation())
                .position(ref.position())
                .handle(answer.handle())
                .payloadCrc(answer.crc() & 0xFFFF_FFFFL);
        fixed.putInt(
                FIXED_LENGTH - PayloadEncodingEncoder.varDataEncodingOffset(),
                payload.capacity(),
                LastRecordEncoder.BYTE_ORDER);
        final ExclusivePublication publication = way.publication();
        final long position = publication.offer(fixed, 0, FIXED_LENGTH, payload, 0, payload.capacity());
        way.sent(payload.capacity());
        return position < 0 ? Result.BLOCKED : Result.SENT;
    }

    private Result opened(final Answer answer) {
        final ExclusivePublication publication = way.publication();
        if (publication.tryClaim(WireLimits.HEADER_LENGTH + OpenedEncoder.BLOCK_LENGTH, claim) < 0) {
            return Result.BLOCKED;
        }
        opened.wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(answer.correlationId())
                .token(answer.token())
                .sequenceLast(answer.sequenceLast())
                .lastToken(answer.lastToken())
                .lastSequence(answer.sequence())
                .lastGeneration(answer.record().generation())
                .lastPosition(answer.record().position())
                .handle(answer.handle())
                .runningCrc(answer.crc() & 0xFFFF_FFFFL);
        claim.commit();
        return Result.SENT;
    }

    private Result welcome(final Session session, final Answer answer) {
        final ExclusivePublication publication = way.publication();
        if (publication.tryClaim(WireLimits.HEADER_LENGTH + WelcomeEncoder.BLOCK_LENGTH, claim) < 0) {
            return Result.BLOCKED;
        }
        welcome.wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(answer.correlationId())
                .session(session.number())
                .journalId(facts.journalId())
                .generation(facts.generation())
                .payloadLengthMax(facts.payloadLengthMax())
                .answersPendingMax(facts.answersPendingMax())
                .protocolVersion(session.protocolVersion());
        claim.commit();
        return Result.SENT;
    }
}
