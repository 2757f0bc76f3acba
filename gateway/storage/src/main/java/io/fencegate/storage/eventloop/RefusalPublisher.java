package io.fencegate.storage.eventloop;

import io.aeron.logbuffer.BufferClaim;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenRefusedEncoder;
import io.fencegate.codecs.wire.RequestRefusedEncoder;
import io.fencegate.codecs.wire.WriteRefusedEncoder;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;

/** Encodes refusals directly in the client's term buffer. Event loop only; does not allocate. */
final class RefusalPublisher implements ResponseSink {
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OpenRefusedEncoder openRefused = new OpenRefusedEncoder();
    private final WriteRefusedEncoder writeRefused = new WriteRefusedEncoder();
    private final RequestRefusedEncoder requestRefused = new RequestRefusedEncoder();
    private final BufferClaim claim = new BufferClaim();
    private final ResponseTarget target;

    RefusalPublisher(final ResponseTarget target) {
        this.target = target;
    }

    @Override
    public Result onResponse(final Session session, final PendingResponse response, final long durablePosition) {
        switch (response.kind()) {
            case OPEN_REFUSED:
                return openRefused(response);
            case WRITE_REFUSED:
                return writeRefused(response);
            case REQUEST_REFUSED:
                return requestRefused(response);
            default:
                throw new IllegalStateException("response is not a refusal: kind=" + response.kind());
        }
    }

    private Result openRefused(final PendingResponse response) {
        if (target.tryClaim(WireLimits.HEADER_LENGTH + OpenRefusedEncoder.BLOCK_LENGTH, claim) < 0) {
            return Result.BLOCKED;
        }
        openRefused
                .wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(response.correlationId())
                .token(response.token())
                .fenceToken(response.fenceToken())
                .fenceClientId(response.fenceClientId())
                .proof(response.proof())
                .verdict((short) response.verdict().code());
        claim.commit();
        return Result.SENT;
    }

    private Result writeRefused(final PendingResponse response) {
        if (target.tryClaim(WireLimits.HEADER_LENGTH + WriteRefusedEncoder.BLOCK_LENGTH, claim) < 0) {
            return Result.BLOCKED;
        }
        writeRefused
                .wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .token(response.token())
                .sequence(response.sequence())
                .fenceToken(response.fenceToken())
                .fenceClientId(response.fenceClientId())
                .sequenceExpected(response.sequenceExpected())
                .handle(response.handle())
                .verdict((short) response.verdict().code());
        claim.commit();
        return Result.SENT;
    }

    private Result requestRefused(final PendingResponse response) {
        if (target.tryClaim(WireLimits.HEADER_LENGTH + RequestRefusedEncoder.BLOCK_LENGTH, claim) < 0) {
            return Result.BLOCKED;
        }
        requestRefused
                .wrapAndApplyHeader(claim.buffer(), claim.offset(), header)
                .correlationId(response.correlationId())
                .templateId(response.templateId())
                .verdict((short) response.verdict().code());
        claim.commit();
        return Result.SENT;
    }
}
