package io.fencegate.storage.wire;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.wire.AppendEncoder;
import io.fencegate.codecs.wire.GoodbyeEncoder;
import io.fencegate.codecs.wire.HelloEncoder;
import io.fencegate.codecs.wire.IdentifyEncoder;
import io.fencegate.codecs.wire.KeepAliveEncoder;
import io.fencegate.codecs.wire.LoginEncoder;
import io.fencegate.codecs.wire.LoginProofEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenAndWriteEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.ReadByHandleEncoder;
import io.fencegate.codecs.wire.ReadEncoder;
import io.fencegate.codecs.wire.ReplayEncoder;
import io.fencegate.codecs.wire.TrimEncoder;
import io.fencegate.codecs.wire.UseOffsetsEncoder;
import io.fencegate.codecs.wire.UseWriteRunsEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.codecs.wire.WriteRunEncoder;
import io.fencegate.core.grant.PayloadCrc;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** Speaks the wire by hand: every field can be wrong. One thread. */
final class WireClient implements AutoCloseable {
    private static final long DEADLINE_NS = 30_000_000_000L;

    final long clientId;
    final ExclusivePublication requests;
    final Subscription answers;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128 * 1024]);
    private final PayloadCrc crc = new PayloadCrc();
    private final Deque<Reply> replies = new ArrayDeque<>();
    private final FragmentHandler assembler = new FragmentAssembler(this::onMessage);
    private final IdleStrategy idle = WireFixture.idle();
    private long correlationId;
    private int lengthLast;

    /** The flags of the records that are appended next. */
    int recordFlags;

    /** In a trunk, the tag of what is sent next, and of the only replies that are read. */
    long tag;

    /** The tags of the frames that have arrived with another tag. */
    final List<Long> otherTags = new ArrayList<>();

    WireClient(
            final Aeron aeron,
            final String requestsChannel,
            final String answersChannel,
            final int streamId,
            final long clientId) {
        this.clientId = clientId;
        answers = aeron.addSubscription(answersChannel, streamId + 1);
        requests = aeron.addExclusivePublication(
                requestsChannel + "|response-correlation-id=" + answers.registrationId(), streamId);
    }

    static WireClient ipc(final Aeron aeron, final int streamId, final long clientId) {
        return new WireClient(aeron, "aeron:ipc?term-length=1m", "aeron:ipc?control-mode=response", streamId, clientId);
    }

    static WireClient udp(
            final Aeron aeron, final String requests, final String answers, final int streamId, final long clientId) {
        return udp(aeron, requests, answers, "1m", streamId, clientId);
    }

    /** Whose log of requests has terms of this length. */
    static WireClient udp(
            final Aeron aeron,
            final String requests,
            final String answers,
            final String termLength,
            final int streamId,
            final long clientId) {
        return new WireClient(
                aeron,
                "aeron:udp?term-length=" + termLength + "|endpoint=" + requests,
                "aeron:udp?control-mode=response|control=" + answers,
                streamId,
                clientId);
    }

    private void onMessage(final DirectBuffer message, final int offset, final int length, final Header frame) {
        if (frame.reservedValue() == tag) {
            replies.add(Reply.decode(message, offset));
        } else {
            otherTags.add(frame.reservedValue());
        }
    }

    Reply hello() {
        sendHello(1);
        return reply();
    }

    void sendHello(final int protocolVersion) {
        new HelloEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(++correlationId)
                .clientId(clientId)
                .protocolVersion(protocolVersion);
        send(8 + HelloEncoder.BLOCK_LENGTH);
    }

    void sendIdentify(final String label) {
        sendIdentify(label.getBytes(StandardCharsets.UTF_8));
    }

    void sendIdentify(final byte[] label) {
        final IdentifyEncoder identify = new IdentifyEncoder().wrapAndApplyHeader(buffer, 0, header);
        identify.requestId(0).clientId(clientId);
        // By hand: the encoder rejects a label that is too long.
        buffer.putShort(identify.limit(), (short) label.length);
        buffer.putBytes(identify.limit() + 2, label);
        send(identify.limit() + 2 + label.length);
    }

    Reply open(final String resource, final long token) {
        sendOpen(resource, token, 0);
        return reply();
    }

    long sendOpen(final String resource, final long token, final long seal) {
        return sendOpen(resource.getBytes(StandardCharsets.UTF_8), token, seal);
    }

    long sendOpen(final byte[] resource, final long token, final long seal) {
        final OpenEncoder open = new OpenEncoder().wrapAndApplyHeader(buffer, 0, header);
        open.correlationId(++correlationId).token(token).clientId(clientId).seal(seal);
        // By hand: the encoder takes no name that is too long.
        buffer.putShort(open.limit(), (short) resource.length);
        buffer.putBytes(open.limit() + 2, resource);
        send(open.limit() + 2 + resource.length);
        return correlationId;
    }

    Reply write(final long handle, final long token, final long sequence, final String payload) {
        sendWrite(handle, token, sequence, payload.getBytes(StandardCharsets.UTF_8));
        return reply();
    }

    void sendWrite(final long handle, final long token, final long sequence, final byte[] payload) {
        sendWrite(handle, token, sequence, payload, crc.compute(new UnsafeBuffer(payload), 0, payload.length));
    }

    void sendWrite(
            final long handle, final long token, final long sequence, final byte[] payload, final int payloadCrc) {
        final WriteEncoder write = new WriteEncoder().wrapAndApplyHeader(buffer, 0, header);
        write.token(token)
                .sequence(sequence)
                .handle((int) handle)
                .payloadCrc(payloadCrc & 0xFFFF_FFFFL)
                .putPayload(payload, 0, payload.length);
        send(8 + write.encodedLength());
    }

    /** Encodes an open with one record, to be sent whole or cut short. Returns its length. */
    int encodeOpenAndWrite(final String resource, final long token, final byte[] payload) {
        final UnsafeBuffer view = new UnsafeBuffer(payload);
        final UnsafeBuffer records = new UnsafeBuffer(new byte[AppendRecords.HEAD_LENGTH + payload.length]);
        AppendRecords.put(records, 0, crc.compute(view, 0, payload.length), view, 0, payload.length);
        return new OpenAndWriteEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(++correlationId)
                .token(token)
                .clientId(clientId)
                .seal(0)
                .offsetExpected(WireLimits.NO_OFFSET)
                .resource(resource)
                .putRecords(records, 0, records.capacity())
                .limit();
    }

    /** Encodes a run of equal writes, to be sent whole or cut short. Returns its length. */
    int encodeWriteRun(final int handle, final long token, final long sequence, final int count, final byte[] payload) {
        final UnsafeBuffer view = new UnsafeBuffer(payload);
        final UnsafeBuffer records = new UnsafeBuffer(new byte[count * (AppendRecords.HEAD_LENGTH + payload.length)]);
        int end = 0;
        while (end < records.capacity()) {
            end = AppendRecords.put(records, end, crc.compute(view, 0, payload.length), view, 0, payload.length);
        }
        return new WriteRunEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .token(token)
                .sequence(sequence)
                .handle(handle)
                .putRecords(records, 0, end)
                .limit();
    }

    void sendUseWriteRuns() {
        new UseWriteRunsEncoder().wrapAndApplyHeader(buffer, 0, header);
        send(8);
    }

    void sendUseOffsets() {
        new UseOffsetsEncoder().wrapAndApplyHeader(buffer, 0, header);
        send(8);
    }

    /** Sends a batch in as few parts as possible. */
    void sendAppend(
            final int handle,
            final long token,
            final long sequence,
            final long offsetExpected,
            final List<byte[]> payloads) {
        sendAppend(handle, token, sequence, offsetExpected, payloads, payloads.size());
    }

    /** Sends a batch, and starts a new part at least after every {@code partCount} records. */
    void sendAppend(
            final int handle,
            final long token,
            final long sequence,
            final long offsetExpected,
            final List<byte[]> payloads,
            final int partCount) {
        final AppendEncoder append = new AppendEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .token(token)
                .sequence(sequence)
                .offsetExpected(offsetExpected)
                .handle(handle)
                .length(payloads.stream().mapToInt(payload -> payload.length).sum())
                .count(payloads.size())
                .flags((short) recordFlags);
        int index = 0;
        while (index < payloads.size()) {
            append.index(index);
            int end = WireLimits.APPEND_FIXED_LENGTH;
            do {
                final UnsafeBuffer payload = new UnsafeBuffer(payloads.get(index++));
                final int length = payload.capacity();
                end = AppendRecords.put(buffer, end, crc.compute(payload, 0, length), payload, 0, length);
            } while (index < payloads.size()
                    && index % partCount != 0
                    && end + AppendRecords.HEAD_LENGTH + payloads.get(index).length <= WireLimits.MESSAGE_LENGTH_MAX);
            buffer.putInt(append.limit(), end - WireLimits.APPEND_FIXED_LENGTH);
            send(end);
        }
    }

    Reply trim(final int handle, final long token, final long sequence, final long offsetBefore) {
        new TrimEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(++correlationId)
                .token(token)
                .sequence(sequence)
                .offsetBefore(offsetBefore)
                .handle(handle);
        send(8 + TrimEncoder.BLOCK_LENGTH);
        return reply();
    }

    Reply read(final String resource) {
        sendRead(resource);
        return reply();
    }

    void sendRead(final String resource) {
        final byte[] name = resource.getBytes(StandardCharsets.UTF_8);
        final ReadEncoder read = new ReadEncoder().wrapAndApplyHeader(buffer, 0, header);
        read.correlationId(++correlationId).putResource(name, 0, name.length);
        send(8 + read.encodedLength());
    }

    void sendReadByHandle(final int handle) {
        new ReadByHandleEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(++correlationId)
                .handle(handle);
        send(8 + ReadByHandleEncoder.BLOCK_LENGTH);
    }

    /** As the only request of its connection. */
    void sendReplay(
            final String resource,
            final long position,
            final long token,
            final long sequence,
            final boolean isFollowing) {
        send(encodeReplay(resource, position, token, sequence, isFollowing));
    }

    int encodeReplay(
            final String resource,
            final long position,
            final long token,
            final long sequence,
            final boolean isFollowing) {
        final byte[] name = resource.getBytes(StandardCharsets.UTF_8);
        final ReplayEncoder replay = new ReplayEncoder().wrapAndApplyHeader(buffer, 0, header);
        replay.clientId(clientId)
                .position(position)
                .token(token)
                .sequence(sequence)
                .following((short) (isFollowing ? 1 : 0))
                .putResource(name, 0, name.length);
        return 8 + replay.encodedLength();
    }

    void sendLogin(final byte[] hello) {
        encodeLogin(hello);
        send(8 + 2 + hello.length);
    }

    /** To be spoilt before it is sent. */
    UnsafeBuffer encodeLogin(final byte[] hello) {
        new LoginEncoder().wrapAndApplyHeader(buffer, 0, header).putHello(hello, 0, hello.length);
        return buffer;
    }

    void sendProof(final byte[] proof) {
        send(8
                + new LoginProofEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .putProof(proof, 0, proof.length)
                        .encodedLength());
    }

    void sendKeepAlive() {
        new KeepAliveEncoder().wrapAndApplyHeader(buffer, 0, header).clientId(clientId);
        send(8 + KeepAliveEncoder.BLOCK_LENGTH);
    }

    void sendGoodbye() {
        new GoodbyeEncoder().wrapAndApplyHeader(buffer, 0, header).clientId(clientId);
        send(8 + GoodbyeEncoder.BLOCK_LENGTH);
    }

    void sendBytes(final byte[] bytes) {
        buffer.putBytes(0, bytes);
        send(bytes.length);
    }

    /** Where messages are encoded: one can be spoilt before it is sent. */
    UnsafeBuffer message() {
        return buffer;
    }

    /** The last message that was sent, to be spoilt and sent again. */
    byte[] lastSent() {
        final byte[] message = new byte[lengthLast];
        buffer.getBytes(0, message);
        return message;
    }

    void send(final int length) {
        lengthLast = length;
        idle.reset();
        final long deadline = System.nanoTime() + DEADLINE_NS;
        while (!trySend(length)) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("not sent: " + requests);
            }
            idle.idle();
        }
    }

    boolean trySend(final int length) {
        final long position = requests.offer(buffer, 0, length, (term, offset, frameLength) -> tag);
        if (position == Publication.CLOSED || position == Publication.MAX_POSITION_EXCEEDED) {
            throw new AssertionError("position=" + position);
        }
        return position > 0;
    }

    Reply reply() {
        idle.reset();
        final long deadline = System.nanoTime() + DEADLINE_NS;
        Reply reply = tryReply();
        while (reply == null) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("no answer: " + answers);
            }
            idle.idle();
            reply = tryReply();
        }
        return reply;
    }

    Reply tryReply() {
        if (replies.isEmpty()) {
            answers.poll(assembler, 10);
        }
        return replies.poll();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(requests, answers);
    }
}
