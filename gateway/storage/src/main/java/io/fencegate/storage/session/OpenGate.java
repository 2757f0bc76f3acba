package io.fencegate.storage.session;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Verdict;

/**
 * Decides an open's final verdict when its response is sent, and passes other responses through. By then its fence is
 * durable, but another open may have overtaken it. The session owns the resource only once the response is sent.
 *
 * <p>Event loop only.
 */
public final class OpenGate implements ResponseSink {
    private final FenceTable fences;
    private final FenceProof proof;
    private final ResponseSink next;
    private final VerdictListener listener;
    private final RecordRef last = new RecordRef();

    /** Receives the final verdicts of opens, on the event loop. */
    @FunctionalInterface
    public interface VerdictListener {
        /**
         * Called once per open: after {@code OPENED} is sent, or before {@code OPEN_REFUSED} is.
         *
         * @param handle the resource's handle, or {@link FenceTable#NO_HANDLE} if its fence has been reclaimed
         */
        void onOpenDecided(Session session, PendingResponse response, int handle);
    }

    /** Creates a gate in front of the sink {@code next}. */
    public OpenGate(
            final FenceTable fences, final FenceProof proof, final ResponseSink next, final VerdictListener listener) {
        this.fences = fences;
        this.proof = proof;
        this.next = next;
        this.listener = listener;
    }

    @Override
    public Result onResponse(final Session session, final PendingResponse response, final long durablePosition) {
        if (response.kind() != ResponseKind.OPENED) {
            return next.onResponse(session, response, durablePosition);
        }
        final int handle = response.handle();
        if (!response.isOf(fences)) {
            // Overtaken, and the overtaking fence has been reclaimed. The name is gone, so there is no proof.
            response.openRefused(Verdict.STALE_TOKEN, response.correlationId(), response.token());
            response.fencedBy(fences.reclaimedToken(), 0, 0);
            listener.onOpenDecided(session, response, FenceTable.NO_HANDLE);
            return next.onResponse(session, response, durablePosition);
        }

        final Verdict verdict = fences.opened(handle, response.token(), response.clientId(), session.number());
        if (verdict != Verdict.OPENED) {
            // Refuse at once: the refusal reports no record, so it need not wait for the new owner's writes.
            response.openRefused(verdict, response.correlationId(), response.token());
            proof.addTo(handle, response);
            listener.onOpenDecided(session, response, handle);
            return next.onResponse(session, response, durablePosition);
        }
        fences.lastRecord(handle, last);
        if (last.position() > durablePosition) {
            fences.suspend(handle, session.number());
            return Result.WAITS;
        }
        return sendOpened(session, response, durablePosition);
    }

    private Result sendOpened(final Session session, final PendingResponse open, final long durablePosition) {
        open.copyState(fences);
        final Result result = next.onResponse(session, open, durablePosition);
        if (result != Result.SENT) {
            fences.suspend(open.handle(), session.number());
        } else {
            listener.onOpenDecided(session, open, open.handle());
        }
        return result;
    }
}
