package io.fencegate.client.gateway;

import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.WriteDecoder;
import io.fencegate.codecs.wire.WriteRunDecoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A connection that describes each request in a line, and never responds. */
final class RecordingChannel implements SessionChannel, RequestStream {
    private static final int FRAME_LENGTH = 1024;
    private static final int START = DataHeaderFlyweight.HEADER_LENGTH;

    boolean isBackPressured;
    long receivedNs;
    long linkDelayNs;
    private final List<String> requests = new ArrayList<>();
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[START + FRAME_LENGTH]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Returns the requests since the last call. */
    List<String> take() {
        final List<String> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    @Override
    public boolean isSent(final long position) {
        if (position > 0) {
            requests.add(describe());
        }
        return position > 0;
    }

    private String describe() {
        return switch (header.wrap(request, START).templateId()) {
            case WireTemplates.WRITE ->
                "Write "
                        + new WriteDecoder()
                                .wrapAndApplyHeader(request, START, header)
                                .sequence();
            case WireTemplates.WRITE_RUN -> describe(new WriteRunDecoder().wrapAndApplyHeader(request, START, header));
            case WireTemplates.USE_WRITE_RUNS -> "UseWriteRuns";
            case WireTemplates.READ -> "Read";
            case WireTemplates.CLOSE -> "Close";
            case WireTemplates.GOODBYE -> "Goodbye";
            default -> "other";
        };
    }

    private String describe(final WriteRunDecoder run) {
        final int records = run.limit() + WriteRunDecoder.recordsHeaderLength();
        return "WriteRun " + run.sequence() + "+" + new AppendRecords().wrap(request, records, run.recordsLength());
    }

    @Override
    public long tryClaim(final int length, final BufferClaim claim) {
        claim.wrap(request, 0, START + length);
        return result();
    }

    @Override
    public long offer(final DirectBuffer message, final int length) {
        request.putBytes(START, message, 0, length);
        return result();
    }

    @Override
    public long offer(
            final DirectBuffer head,
            final int headLength,
            final DirectBuffer body,
            final int offset,
            final int length) {
        return offer(head, headLength);
    }

    private long result() {
        return isBackPressured ? Publication.BACK_PRESSURED : 1;
    }

    @Override
    public int maxPayloadLength() {
        return FRAME_LENGTH;
    }

    @Override
    public int maxMessageLength() {
        return FRAME_LENGTH;
    }

    @Override
    public RequestStream takeRequests() {
        return this;
    }

    @Override
    public int poll(final int limit) {
        return poll();
    }

    @Override
    public int poll() {
        return 0;
    }

    @Override
    public boolean canSend() {
        return true;
    }

    @Override
    public long progressNs(final long sinceNs) {
        return Math.max(sinceNs, receivedNs);
    }

    @Override
    public long linkDelayNs() {
        return linkDelayNs;
    }

    @Override
    public boolean logsIn(final Verdict refusal) {
        return refusal == Verdict.LOGIN_REQUIRED;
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
        // There is nothing to free.
    }
}
