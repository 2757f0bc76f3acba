package io.fencegate.verification.scenario.real;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.status.StreamCounter;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.HelloEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.ReadByHandleEncoder;
import io.fencegate.codecs.wire.ReadEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.testsupport.Await;
import io.fencegate.verification.scenario.Response;
import io.fencegate.verification.scenario.script.Call;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

/** Encodes one request at a time itself, so it can send what the client library never would. */
final class WireClient implements GatewayClient {
    private static final int REQUEST_STREAM_ID = 2001;
    private static final int ANSWER_STREAM_ID = 2002;
    private static final int BUFFER_LENGTH = 4096;
    private static final int HANDLE_NEVER_GIVEN = Integer.MAX_VALUE;

    private final Aeron aeron;
    private final GatewayChannels channels;
    private final long clientId;
    private final Map<String, Integer> handles;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
    private final PayloadCrc crc = new PayloadCrc();
    private final FragmentHandler assembler =
            new FragmentAssembler((bytes, offset, length, end) -> reply = WireReply.decode(bytes, offset));
    private Subscription answers;
    private ExclusivePublication requests;
    private WireReply reply;
    private long correlationId;

    /** A pen. @param handles that the gateway gave to anybody: it gives the same ones to all */
    WireClient(
            final Aeron aeron,
            final GatewayChannels channels,
            final long clientId,
            final Map<String, Integer> handles) {
        this.aeron = aeron;
        this.channels = channels;
        this.clientId = clientId;
        this.handles = handles;
    }

    @Override
    public Response open(final Grant grant) {
        return opened(grant, ask(encodeOpen(grant)));
    }

    /** Opens, and waits until the gateway has read that. @return what waits for the answer */
    Supplier<Response> sendOpen(final Grant grant) {
        send(encodeOpen(grant));
        Await.until("an open is read", this::isAllRead);
        return () -> opened(grant, hear());
    }

    /** The gateway has the same media driver, whichever way requests take. */
    private boolean isAllRead() {
        final CountersReader counters = aeron.countersReader();
        final MutableBoolean isRead = new MutableBoolean();
        counters.forEach(
                (id, typeId, key, label) -> isRead.value |= typeId == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID
                        && key.getInt(StreamCounter.SESSION_ID_OFFSET) == requests.sessionId()
                        && key.getInt(StreamCounter.STREAM_ID_OFFSET) == REQUEST_STREAM_ID
                        && counters.getCounterValue(id) == requests.position());
        return isRead.get();
    }

    private int encodeOpen(final Grant grant) {
        connect();
        final byte[] name = grant.resource().getBytes(StandardCharsets.UTF_8);
        final OpenEncoder open = new OpenEncoder().wrapAndApplyHeader(buffer, 0, header);
        open.correlationId(++correlationId)
                .token(grant.token())
                .clientId(grant.clientId())
                .seal(grant.seal())
                .putResource(name, 0, name.length);
        return MessageHeaderEncoder.ENCODED_LENGTH + open.encodedLength();
    }

    private Response opened(final Grant grant, final WireReply answer) {
        if (answer.handle() >= 0) {
            handles.put(grant.resource(), answer.handle());
        }
        return answer.response();
    }

    @Override
    public Response write(final Call call) {
        connect();
        final byte[] payload = call.payload().getBytes(StandardCharsets.UTF_8);
        final WriteEncoder write = new WriteEncoder().wrapAndApplyHeader(buffer, 0, header);
        write.token(call.token())
                .sequence(call.sequence())
                .handle(handleOf(call))
                .payloadCrc(call.crcSent(crc.compute(new UnsafeBuffer(payload), 0, payload.length)) & 0xFFFF_FFFFL)
                .putPayload(payload, 0, payload.length);
        return ask(MessageHeaderEncoder.ENCODED_LENGTH + write.encodedLength()).response();
    }

    private int handleOf(final Call call) {
        return handles.getOrDefault(call.resource(), HANDLE_NEVER_GIVEN);
    }

    @Override
    public Response read(final Call call) {
        connect();
        if (call.kind() == Call.Kind.READ_BY_HANDLE) {
            new ReadByHandleEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .correlationId(++correlationId)
                    .handle(handleOf(call));
            return ask(MessageHeaderEncoder.ENCODED_LENGTH + ReadByHandleEncoder.BLOCK_LENGTH)
                    .response();
        }
        final byte[] name = call.resource().getBytes(StandardCharsets.UTF_8);
        final ReadEncoder read = new ReadEncoder().wrapAndApplyHeader(buffer, 0, header);
        read.correlationId(++correlationId).putResource(name, 0, name.length);
        return ask(MessageHeaderEncoder.ENCODED_LENGTH + read.encodedLength()).response();
    }

    @Override
    public void onGatewayStopped() {
        CloseHelper.closeAll(requests, answers);
        requests = null;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(requests, answers);
    }

    private void connect() {
        if (requests != null) {
            return;
        }
        answers = aeron.addSubscription(channels.responses(), ANSWER_STREAM_ID);
        requests = aeron.addExclusivePublication(
                channels.requests() + "term-length=1m|response-correlation-id=" + answers.registrationId(),
                REQUEST_STREAM_ID);
        new HelloEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(++correlationId)
                .clientId(clientId)
                .protocolVersion(WireLimits.PROTOCOL_VERSION);
        final WireReply welcome = ask(MessageHeaderEncoder.ENCODED_LENGTH + HelloEncoder.BLOCK_LENGTH);
        if (!welcome.response().word().equals(WireReply.WELCOME)) {
            throw new IllegalStateException(
                    "not welcome: told=" + welcome.response().word());
        }
    }

    private WireReply ask(final int length) {
        send(length);
        return hear();
    }

    private void send(final int length) {
        Await.until("a request is taken", () -> offer(length));
    }

    private WireReply hear() {
        reply = null;
        Await.until(
                () -> answers.poll(assembler, 1) >= 0 && reply != null,
                () -> "a request is answered: isSessionOpen=" + answers.isConnected());
        return reply;
    }

    private boolean offer(final int length) {
        final long position = requests.offer(buffer, 0, length);
        if (position == Publication.CLOSED || position == Publication.MAX_POSITION_EXCEEDED) {
            throw new IllegalStateException("the way to the gateway is closed: position=" + position);
        }
        return position > 0;
    }
}
