package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.storage.session.Answer;
import io.fencegate.storage.session.AnswerKind;
import io.fencegate.storage.session.FenceProof;
import io.fencegate.storage.session.OpenGate;
import io.fencegate.storage.session.Outlet;
import io.fencegate.storage.session.RefusalLimit;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.storage.session.Sessions;

/** The rules of a serving gateway: requests are decided, and responses wait until what they report is durable. */
public final class ServingRules implements GatewayRules, Outlet {
    private final FenceTable fences;
    private final Recorder recorder;
    private final SyncProgress synced;
    private final boolean isDurableOnceSynced;
    private final Refusals refusals;
    private final Sessions sessions;
    private final RequestProcessor flow;
    private final OpenGate opens;
    private final Outlet answers;
    private final Tally tally;

    /**
     * Creates the rules.
     *
     * @param answers encodes the responses that are ready; it turns a read into a refusal if its record is unreadable
     */
    public ServingRules(final LawParts parts, final SessionLimits limits, final Outlet answers, final Tally tally) {
        this.answers = answers;
        this.tally = tally;
        sessions = new Sessions(limits.sessionsMax());
        fences = parts.fences();
        recorder = parts.recorder();
        synced = parts.synced();
        isDurableOnceSynced = parts.isDurableOnceSynced();
        refusals = new Refusals(fences, recorder, new RefusalLimit(fences, limits.refusalsPerSecond()), tally);
        final FenceProof proof = new FenceProof(fences, parts.sealer());
        flow = new RequestProcessor(sessions, parts, proof, refusals, tally);
        opens = new OpenGate(fences, proof, this::sendAndCount, this::onOpenDecided);
    }

    @Override
    public void onTurn(final long nowNs, final long epochNs) {
        refusals.onTurn(nowNs);
        recorder.onTurn(epochNs);
    }

    @Override
    public RequestHandler requests() {
        return flow;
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
    public Outlet outlet() {
        return this;
    }

    @Override
    public long durablePosition() {
        final long position = recorder.position();
        if (!isDurableOnceSynced) {
            return position;
        }
        synced.want(position);
        return synced.syncedPosition();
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
    public Result onAnswer(final Session session, final Answer answer, final long durablePosition) {
        return answer.kind() == AnswerKind.WRITE_ACCEPTED
                ? answers.onAnswer(session, answer, durablePosition)
                : opens.onAnswer(session, answer, durablePosition);
    }

    private Outlet.Result sendAndCount(final Session session, final Answer answer, final long durablePosition) {
        final boolean isRead = answer.kind() == AnswerKind.LAST_RECORD;
        final Outlet.Result result = answers.onAnswer(session, answer, durablePosition);
        // Only now is it known whether the record could be read.
        if (isRead && (result == Outlet.Result.SENT || answer.kind() != AnswerKind.LAST_RECORD)) {
            tally.count(answer.verdict());
        }
        return result;
    }

    private void onOpenDecided(final Session session, final Answer answer, final int handle) {
        tally.count(answer.verdict());
        if (!answer.verdict().isSuccess() && handle != FenceTable.NO_HANDLE) {
            refusals.onOvertakenOpen(session, answer, handle);
        }
    }
}
