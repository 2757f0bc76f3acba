package io.fencegate.client.sequencer;

import io.fencegate.client.link.ResponseSignal;
import io.fencegate.codecs.wire.AcquireDecoder;
import io.fencegate.codecs.wire.GrantedEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReleaseDecoder;
import io.fencegate.codecs.wire.ReleasedEncoder;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Grants every acquire and confirms every release, in memory, for the client's warm-up. Used on the client's thread. */
final class StandInSequencer implements SequencerChannel {
    private final Queue<UnsafeBuffer> responses = new ArrayDeque<>();
    private final MessageHeaderDecoder requestHeader = new MessageHeaderDecoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final EgressAdapter adapter;
    private long token;

    StandInSequencer(final EgressAdapter adapter) {
        this.adapter = adapter;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        final UnsafeBuffer response = new UnsafeBuffer(new byte[GrantedEncoder.BLOCK_LENGTH + length]);
        final int end = switch (requestHeader.wrap(buffer, offset).templateId()) {
            case AcquireDecoder.TEMPLATE_ID ->
                grant(new AcquireDecoder().wrapAndApplyHeader(buffer, offset, requestHeader), response);
            case ReleaseDecoder.TEMPLATE_ID ->
                release(new ReleaseDecoder().wrapAndApplyHeader(buffer, offset, requestHeader), response);
            default -> 0;
        };
        if (end > 0) {
            responses.add(new UnsafeBuffer(response, 0, end));
        }
        return length;
    }

    private int grant(final AcquireDecoder acquire, final UnsafeBuffer response) {
        return new GrantedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .requestId(acquire.requestId())
                .clientId(acquire.clientId())
                .token(++token)
                .ttlMs(acquire.ttlMs())
                .remainingMs(acquire.ttlMs())
                .resource(acquire.resource())
                .limit();
    }

    private int release(final ReleaseDecoder release, final UnsafeBuffer response) {
        return new ReleasedEncoder()
                .wrapAndApplyHeader(response, 0, header)
                .requestId(release.requestId())
                .clientId(release.clientId())
                .token(release.token())
                .limit();
    }

    @Override
    public int poll(final long nowNs) {
        final UnsafeBuffer response = responses.poll();
        if (response == null) {
            return 0;
        }
        adapter.onMessage(response, 0, response.capacity());
        return 1;
    }

    @Override
    public void flush() {
        // An offer has already queued its response.
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public long epoch() {
        return 1;
    }

    @Override
    public ResponseSignal grantSignal() {
        return null;
    }

    @Override
    public void drop(final long nowNs) {
        close();
    }

    @Override
    public Throwable lastError() {
        return null;
    }

    @Override
    public void close() {
        responses.clear();
    }
}
