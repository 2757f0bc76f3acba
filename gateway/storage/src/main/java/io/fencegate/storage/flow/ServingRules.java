package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.storage.session.FenceProof;
import io.fencegate.storage.session.OpenGate;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.RefusalLimit;
import io.fencegate.storage.session.ResponseKind;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.storage.session.Sessions;

/** The rules of a serving gateway: requests are decided, and responses wait until what they report is durable. */
public final class ServingRules implements GatewayRules, ResponseSink {
    private final FenceTable fences;
    private final Recorder recorder;
    private final SyncProgress synced;
    private final boolean isDurableOnceSynced;
    private final RefusalAudit refusals;
    private final Sessions sessions;
    private final RequestProcessor processor;
    private final OpenGate opens;
    private final ResponseSink sink;
    private final EventLoopCounters counters;
    private long durablePositionLast;

    /**
     * Creates the rules.
     *
     * @param sink encodes the responses that are ready; it turns a read into a refusal if its record is unreadable
     */
    public ServingRules(
            final RulesContext context,
            final SessionLimits limits,
            final ResponseSink sink,
            final EventLoopCounters counters) {
        this.sink = sink;
        this.counters = counters;
        sessions = new Sessions(limits.sessionsMax());
        fences = context.fences();
        recorder = context.recorder();
        synced = context.synced();
        isDurableOnceSynced = context.isDurableOnceSynced();
        refusals = new RefusalAudit(fences, recorder, new RefusalLimit(fences, limits.refusalsPerSecond()), counters);
        final FenceProof proof = new FenceProof(fences, context.sealer());
        processor = new RequestProcessor(sessions, context, proof, refusals, counters);
        opens = new OpenGate(fences, proof, this::sendAndCount, this::onOpenDecided);
    }

    @Override
    public void onTurn(final long nowNs, final long epochNs) {
        counters.onDutyCycle(nowNs, recorder.position(), durablePositionLast);
        refusals.onDutyCycle(nowNs);
        processor.onDutyCycle(nowNs);
        recorder.onDutyCycle(epochNs);
    }

    @Override
    public RequestHandler requests() {
        return processor;
    }

    @Override
    public int recordsMax() {
        return recorder.recordsMax();
    }

    @Override
    public boolean hasRoomForFence() {
        return recorder.hasRoomForFence();
    }

    @Override
    public ResponseSink sink() {
        return this;
    }

    @Override
    public long durablePosition() {
        final long position = recorder.position();
        if (isDurableOnceSynced) {
            synced.requestSync(position);
        }
        durablePositionLast = isDurableOnceSynced ? synced.syncedPosition() : position;
        return durablePositionLast;
    }

    @Override
    public long fenceOffsetSynced() {
        return synced.fenceOffsetSynced();
    }

    @Override
    public void onEnd(final Session session, final SessionEnd reason) {
        session.end(reason);
        sessions.remove(session);
    }

    @Override
    public Result onResponse(final Session session, final PendingResponse response, final long durablePosition) {
        return response.kind() == ResponseKind.WRITE_ACCEPTED
                ? sink.onResponse(session, response, durablePosition)
                : opens.onResponse(session, response, durablePosition);
    }

    private ResponseSink.Result sendAndCount(
            final Session session, final PendingResponse response, final long durablePosition) {
        final boolean isRead = response.kind() == ResponseKind.LAST_RECORD;
        final ResponseSink.Result result = sink.onResponse(session, response, durablePosition);
        // Only now is it known whether the record could be read.
        if (isRead && (result == ResponseSink.Result.SENT || response.kind() != ResponseKind.LAST_RECORD)) {
            counters.count(response.verdict());
        }
        return result;
    }

    private void onOpenDecided(final Session session, final PendingResponse response, final int handle) {
        counters.count(response.verdict());
        if (!response.verdict().isSuccess() && handle != FenceTable.NO_HANDLE) {
            refusals.onOvertakenOpen(session, response, handle);
        }
    }
}
