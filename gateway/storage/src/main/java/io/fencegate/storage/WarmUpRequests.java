package io.fencegate.storage;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.CloseEncoder;
import io.fencegate.codecs.wire.GoodbyeEncoder;
import io.fencegate.codecs.wire.HelloEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.UseOffsetsEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the requests of the {@link WarmUp}. Each method that encodes returns the request's length. A resource is
 * identified by its handle, so the resources must be opened in that order. One thread.
 */
final class WarmUpRequests {
    static final int PAYLOAD_LENGTH = 64;
    static final int NAME_LENGTH_MAX = 16;

    /** Seals only the grants for the warm-up's own fence table. */
    static final SealKey KEY = SealKey.parse("01".repeat(SealKey.LENGTH));

    private static final long CLIENT_ID = 1;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[WireLimits.MESSAGE_LENGTH_MAX]);
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD_LENGTH]);
    private final int payloadCrc = new PayloadCrc().compute(payload, 0, PAYLOAD_LENGTH);
    private final Sealer sealer = Sealer.of(KEY);
    private long correlationId;

    /** Returns the buffer that holds the last request. */
    DirectBuffer buffer() {
        return request;
    }

    int hello() {
        return new HelloEncoder()
                .wrapAndApplyHeader(request, 0, header)
                .correlationId(++correlationId)
                .clientId(CLIENT_ID)
                .protocolVersion(WireLimits.PROTOCOL_VERSION)
                .limit();
    }

    int useOffsets() {
        return new UseOffsetsEncoder().wrapAndApplyHeader(request, 0, header).limit();
    }

    int open(final int handle) {
        return new OpenEncoder()
                .wrapAndApplyHeader(request, 0, header)
                .correlationId(++correlationId)
                .token(tokenOf(handle))
                .clientId(CLIENT_ID)
                .seal(sealOf(handle))
                .resource(nameOf(handle))
                .limit();
    }

    int write(final int handle, final int sequence) {
        return new WriteEncoder()
                .wrapAndApplyHeader(request, 0, header)
                .token(tokenOf(handle))
                .sequence(sequence)
                .handle(handle)
                .payloadCrc(Integer.toUnsignedLong(payloadCrc))
                .putPayload(payload, 0, PAYLOAD_LENGTH)
                .limit();
    }

    int close(final int handle) {
        return new CloseEncoder()
                .wrapAndApplyHeader(request, 0, header)
                .token(tokenOf(handle))
                .handle(handle)
                .limit();
    }

    int goodbye() {
        return new GoodbyeEncoder().wrapAndApplyHeader(request, 0, header).limit();
    }

    private long sealOf(final int handle) {
        final UnsafeBuffer name = new UnsafeBuffer(nameOf(handle).getBytes(StandardCharsets.US_ASCII));
        return sealer.seal(tokenOf(handle), CLIENT_ID, name, 0, name.capacity());
    }

    private static long tokenOf(final int handle) {
        return Token.of(0, handle + 1);
    }

    private static String nameOf(final int handle) {
        return "warm-up-" + handle;
    }
}
