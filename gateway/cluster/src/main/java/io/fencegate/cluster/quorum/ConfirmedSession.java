package io.fencegate.cluster.quorum;

import io.aeron.DirectBufferVector;
import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.BufferClaim;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;

/**
 * A session that sends only once the current log entry is confirmed. Otherwise it drops the message, as a follower's
 * session does.
 *
 * @param session Aeron's session
 * @param awaitConfirmed waits for the confirmation, and returns whether it came
 */
record ConfirmedSession(ClientSession session, BooleanSupplier awaitConfirmed) implements ClientSession {
    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        return awaitConfirmed.getAsBoolean() ? session.offer(buffer, offset, length) : MOCKED_OFFER;
    }

    @Override
    public long offer(final DirectBufferVector[] vectors) {
        return awaitConfirmed.getAsBoolean() ? session.offer(vectors) : MOCKED_OFFER;
    }

    /** A claim cannot be dropped, because its caller fills it. */
    @Override
    public long tryClaim(final int length, final BufferClaim bufferClaim) {
        return awaitConfirmed.getAsBoolean() ? session.tryClaim(length, bufferClaim) : Publication.NOT_CONNECTED;
    }

    @Override
    public long id() {
        return session.id();
    }

    @Override
    public int responseStreamId() {
        return session.responseStreamId();
    }

    @Override
    public String responseChannel() {
        return session.responseChannel();
    }

    @Override
    public byte[] encodedPrincipal() {
        return session.encodedPrincipal();
    }

    @Override
    public void close() {
        session.close();
    }

    @Override
    public boolean isClosing() {
        return session.isClosing();
    }
}
