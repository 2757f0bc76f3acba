package io.fencegate.verification.scenario.direct;

import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseResponseSink;
import io.fencegate.verification.scenario.Response;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/** Keeps the lease table's latest response to each request. One thread. */
final class LeaseResponses implements LeaseResponseSink {
    private record Request(long clientId, long requestId) {}

    private final Map<Request, Response> answers = new HashMap<>();

    Response answer(final long clientId, final long requestId) {
        return answers.get(new Request(clientId, requestId));
    }

    @Override
    public void onGranted(
            final long clientId,
            final long requestId,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final DirectBuffer name,
            final int offset,
            final int length) {
        put(clientId, requestId, Response.of(LeaseVerdict.GRANTED).token("token", token));
    }

    @Override
    public void onQueued(final long clientId, final long requestId, final int place) {
        put(clientId, requestId, Response.of(LeaseVerdict.QUEUED).field("place", place));
    }

    @Override
    public void onDenied(
            final long clientId, final long requestId, final long holder, final long token, final long remainingMs) {
        put(
                clientId,
                requestId,
                Response.of(LeaseVerdict.DENIED).token("current", token).client("holder", holder));
    }

    @Override
    public void onRenewed(
            final long clientId,
            final long requestId,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final DirectBuffer name,
            final int offset,
            final int length) {
        put(clientId, requestId, Response.of(LeaseVerdict.RENEWED).token("token", token));
    }

    @Override
    public void onReleased(final long clientId, final long requestId, final long token) {
        put(clientId, requestId, Response.of(LeaseVerdict.RELEASED));
    }

    @Override
    public void onCancelled(final long clientId, final long requestId, final long waitRequestId) {
        put(clientId, requestId, Response.of(LeaseVerdict.CANCELLED));
    }

    @Override
    public void onRevoked(
            final long clientId,
            final long requestId,
            final long token,
            final long revokedToken,
            final long revokedHolder,
            final DirectBuffer name,
            final int offset,
            final int length) {
        put(
                clientId,
                requestId,
                Response.of(LeaseVerdict.REVOKED)
                        .token("token", token)
                        .token("revoked", revokedToken)
                        .client("holder", revokedHolder));
    }

    @Override
    public void onFloor(final long clientId, final long requestId, final boolean isRaised, final long termOffset) {
        put(clientId, requestId, Response.of(isRaised ? LeaseVerdict.FLOOR_RAISED : LeaseVerdict.FLOOR_KEPT));
    }

    @Override
    public void onDescribed(
            final DecodedCommand command,
            final long holder,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final int waiters) {
        put(
                command.clientId(),
                command.requestId(),
                Response.of("DESCRIBED")
                        .token("current", token)
                        .client("holder", holder)
                        .field("waiters", waiters)
                        .field("remainingMs", remainingMs));
    }

    @Override
    public void onUnwatched(final long clientId, final long requestId, final long watchRequestId) {
        put(clientId, requestId, Response.of("UNWATCHED"));
    }

    @Override
    public void onRefused(
            final long clientId,
            final long requestId,
            final LeaseVerdict verdict,
            final long currentToken,
            final long currentHolder,
            final LeaseEnd end) {
        put(
                clientId,
                requestId,
                Response.of(verdict)
                        .token("current", currentToken)
                        .client("holder", currentHolder)
                        .field("end", end));
    }

    private void put(final long clientId, final long requestId, final Response response) {
        answers.put(new Request(clientId, requestId), response);
    }
}
