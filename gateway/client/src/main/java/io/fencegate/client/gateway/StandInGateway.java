package io.fencegate.client.gateway;

import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.wire.AppendDecoder;
import io.fencegate.codecs.wire.HelloDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenAndWriteDecoder;
import io.fencegate.codecs.wire.OpenDecoder;
import io.fencegate.codecs.wire.OpenedAndWrittenEncoder;
import io.fencegate.codecs.wire.OpenedWithOffsetsEncoder;
import io.fencegate.codecs.wire.TrimDecoder;
import io.fencegate.codecs.wire.TrimmedEncoder;
import io.fencegate.codecs.wire.WelcomeEncoder;
import io.fencegate.codecs.wire.WriteAcceptedEncoder;
import io.fencegate.codecs.wire.WriteDecoder;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Acknowledges every open, write and trim, in memory, for the client's warm-up. Used on the client's thread. */
final class StandInGateway implements SessionChannel, RequestStream {
    private static final int REQUEST_LENGTH_MAX = 1024;
    private static final int RESPONSE_LENGTH_MAX = 128;
    private static final int PENDING_MAX = 16;

    /** A claim leaves room for a frame's header. */
    private static final int START = DataHeaderFlyweight.HEADER_LENGTH;

    private final UnsafeBuffer request = new UnsafeBuffer(new byte[START + REQUEST_LENGTH_MAX]);
    private final Queue<UnsafeBuffer> responses = new ArrayDeque<>();
    private final MessageHeaderDecoder requestHeader = new MessageHeaderDecoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FragmentHandler handler;

    StandInGateway(final FragmentHandler handler) {
        this.handler = handler;
    }

    @Override
    public boolean isSent(final long position) {
        final UnsafeBuffer response = new UnsafeBuffer(new byte[RESPONSE_LENGTH_MAX]);
        final int end = switch (requestHeader.wrap(request, START).templateId()) {
            case WireTemplates.HELLO -> welcome(response);
            case WireTemplates.OPEN -> opened(response);
            case WireTemplates.WRITE -> accepted(response);
            case WireTemplates.APPEND -> appended(response);
            case WireTemplates.TRIM -> trimmed(response);
            case WireTemplates.OPEN_AND_WRITE -> openedAndWritten(response);
            default -> 0;
        };
        if (end > 0) {
            responses.add(new UnsafeBuffer(response, 0, end));
        }
        return true;
    }

    private int welcome(final UnsafeBuffer response) {
        final HelloDecoder hello = new HelloDecoder().wrapAndApplyHeader(request, START, requestHeader);
        return new WelcomeEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(hello.correlationId())
                .payloadLengthMax(REQUEST_LENGTH_MAX)
                .answersPendingMax(PENDING_MAX)
                .limit();
    }

    private int opened(final UnsafeBuffer response) {
        final OpenDecoder open = new OpenDecoder().wrapAndApplyHeader(request, START, requestHeader);
        return new OpenedWithOffsetsEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(open.correlationId())
                .token(open.token())
                .limit();
    }

    private int accepted(final UnsafeBuffer response) {
        final WriteDecoder write = new WriteDecoder().wrapAndApplyHeader(request, START, requestHeader);
        return accepted(response, write.token(), write.sequence());
    }

    /** The warm-up's batches have one part. */
    private int appended(final UnsafeBuffer response) {
        final AppendDecoder append = new AppendDecoder().wrapAndApplyHeader(request, START, requestHeader);
        return accepted(response, append.token(), append.sequence() + append.count() - 1);
    }

    private int accepted(final UnsafeBuffer response, final long token, final long sequence) {
        return new WriteAcceptedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .token(token)
                .sequence(sequence)
                .verdict((short) Verdict.ACCEPTED.code())
                .limit();
    }

    private int trimmed(final UnsafeBuffer response) {
        final TrimDecoder trim = new TrimDecoder().wrapAndApplyHeader(request, START, requestHeader);
        return new TrimmedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(trim.correlationId())
                .verdict((short) Verdict.ACCEPTED.code())
                .limit();
    }

    /** The warm-up sends one record. */
    private int openedAndWritten(final UnsafeBuffer response) {
        final OpenAndWriteDecoder open = new OpenAndWriteDecoder().wrapAndApplyHeader(request, START, requestHeader);
        open.skipResource();
        final AppendRecords records = new AppendRecords();
        records.wrap(request, open.limit() + OpenAndWriteDecoder.recordsHeaderLength(), open.recordsLength());
        records.next();
        return new OpenedAndWrittenEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .correlationId(open.correlationId())
                .token(open.token())
                .sequenceLast(1)
                .runningCrc(Integer.toUnsignedLong(PayloadCrc.fold(0, records.payloadCrc())))
                .limit();
    }

    @Override
    public int poll() {
        final UnsafeBuffer response = responses.poll();
        if (response == null) {
            return 0;
        }
        handler.onFragment(response, 0, response.capacity(), null);
        return 1;
    }

    @Override
    public int poll(final int limit) {
        return poll();
    }

    @Override
    public long tryClaim(final int length, final BufferClaim claim) {
        claim.wrap(request, 0, START + length);
        return length;
    }

    @Override
    public long offer(final DirectBuffer message, final int length) {
        request.putBytes(START, message, 0, length);
        return length;
    }

    @Override
    public long offer(
            final DirectBuffer head,
            final int headLength,
            final DirectBuffer body,
            final int offset,
            final int length) {
        request.putBytes(START + headLength, body, offset, length);
        return offer(head, headLength);
    }

    @Override
    public int maxPayloadLength() {
        return REQUEST_LENGTH_MAX;
    }

    @Override
    public int maxMessageLength() {
        return REQUEST_LENGTH_MAX;
    }

    @Override
    public RequestStream takeRequests() {
        return this;
    }

    @Override
    public boolean canSend() {
        return true;
    }

    @Override
    public boolean logsIn(final Verdict refusal) {
        return false;
    }

    @Override
    public boolean isEnded() {
        return false;
    }

    @Override
    public DriverAccess watchedDriver() {
        return null;
    }

    @Override
    public void close() {
        responses.clear();
    }
}
