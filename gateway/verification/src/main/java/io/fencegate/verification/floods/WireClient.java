package io.fencegate.verification.floods;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.HelloEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.OpenedDecoder;
import io.fencegate.codecs.wire.ReadEncoder;
import io.fencegate.codecs.wire.ReplayEncoder;
import io.fencegate.codecs.wire.ReplayEndedDecoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.grant.PayloadCrc;
import java.nio.charset.StandardCharsets;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A client that encodes requests itself, ignores the client library's rules and waits for no response. One thread. */
final class WireClient implements AutoCloseable {
    private static final int FRAGMENT_LIMIT = 256;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[WireLimits.MESSAGE_LENGTH_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder answer = new MessageHeaderDecoder();
    private final OpenedDecoder opened = new OpenedDecoder();
    private final FragmentAssembler assembler =
            new FragmentAssembler((bytes, offset, length, ignored) -> onResponse(bytes, offset));
    private final PayloadCrc crc = new PayloadCrc();
    private final Subscription answers;
    private final ExclusivePublication requests;
    private final long clientId;
    private int handle = -1;
    private boolean hasHistory;
    private boolean isAsked;
    private boolean isReplayed;
    private long answered;

    /** Adds both streams of a session to the media driver of the gateway. */
    WireClient(final Aeron aeron, final long clientId) {
        this(aeron, clientId, GatewayStreams.REQUESTS_ID, GatewayStreams.ANSWERS_ID);
    }

    private WireClient(final Aeron aeron, final long clientId, final int requestsId, final int answersId) {
        this.clientId = clientId;
        answers = aeron.addSubscription("aeron:ipc?control-mode=response", answersId);
        requests = aeron.addExclusivePublication(
                "aeron:ipc?term-length=1m|response-correlation-id=" + answers.registrationId(), requestsId);
    }

    /** Creates a client on the replay streams. */
    static WireClient replaying(final Aeron aeron, final long clientId) {
        return new WireClient(aeron, clientId, GatewayStreams.REPLAYS_ID, GatewayStreams.RECORDS_ID);
    }

    /** Returns whether both streams are connected. */
    boolean isHeard() {
        return requests.isConnected() && answers.isConnected();
    }

    boolean hello() {
        new HelloEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(1)
                .clientId(clientId)
                .protocolVersion(WireLimits.PROTOCOL_VERSION);
        return send(WireLimits.HEADER_LENGTH + HelloEncoder.BLOCK_LENGTH);
    }

    boolean open(final String resource, final long token, final long seal) {
        final byte[] name = resource.getBytes(StandardCharsets.UTF_8);
        final OpenEncoder open = new OpenEncoder().wrapAndApplyHeader(buffer, 0, header);
        open.correlationId(2).token(token).clientId(clientId).seal(seal).putResource(name, 0, name.length);
        return send(WireLimits.HEADER_LENGTH + open.encodedLength());
    }

    boolean write(final long token, final long sequence, final byte[] payload) {
        return write(handle, token, sequence, payload);
    }

    boolean write(final int resource, final long token, final long sequence, final byte[] payload) {
        final WriteEncoder write = new WriteEncoder().wrapAndApplyHeader(buffer, 0, header);
        write.token(token)
                .sequence(sequence)
                .handle(resource)
                .payloadCrc(Integer.toUnsignedLong(crc.compute(new UnsafeBuffer(payload), 0, payload.length)))
                .putPayload(payload, 0, payload.length);
        return send(WireLimits.HEADER_LENGTH + write.encodedLength());
    }

    boolean read(final String resource) {
        final byte[] name = resource.getBytes(StandardCharsets.UTF_8);
        final ReadEncoder read = new ReadEncoder().wrapAndApplyHeader(buffer, 0, header);
        read.correlationId(3).putResource(name, 0, name.length);
        return send(WireLimits.HEADER_LENGTH + read.encodedLength());
    }

    /** Asks for a replay once. */
    void replay(final String resource) {
        if (isAsked) {
            return;
        }
        final byte[] name = resource.getBytes(StandardCharsets.UTF_8);
        final ReplayEncoder replay = new ReplayEncoder().wrapAndApplyHeader(buffer, 0, header);
        replay.clientId(clientId)
                .position(0)
                .token(0)
                .sequence(0)
                .following((short) 0)
                .putResource(name, 0, name.length);
        isAsked = send(WireLimits.HEADER_LENGTH + replay.encodedLength());
    }

    boolean bytes(final byte[] bytes) {
        buffer.putBytes(0, bytes);
        return send(bytes.length);
    }

    private boolean send(final int length) {
        return requests.offer(buffer, 0, length) > 0;
    }

    /** Polls and discards responses, and returns the number of fragments. */
    int drain() {
        return answers.poll(assembler, FRAGMENT_LIMIT);
    }

    private void onResponse(final DirectBuffer bytes, final int offset) {
        answered++;
        answer.wrap(bytes, offset);
        if (answer.templateId() == OpenedDecoder.TEMPLATE_ID) {
            handle = opened.wrapAndApplyHeader(bytes, offset, answer).handle();
            hasHistory = opened.lastToken() != 0;
        }
        isReplayed |= answer.templateId() == ReplayEndedDecoder.TEMPLATE_ID;
    }

    /** Returns the handle of the last opened resource, or -1. */
    int handle() {
        return handle;
    }

    /** Returns whether the last opened resource has records. */
    boolean hasHistory() {
        return hasHistory;
    }

    /** Returns whether its replay has ended, with any verdict. */
    boolean isReplayed() {
        return isReplayed || isAsked && !requests.isConnected();
    }

    /** Returns the number of responses received. */
    long answered() {
        return answered;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(requests, answers);
    }
}
