package io.fencegate.replica.state;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.storage.flow.EventLoopCounters;
import io.fencegate.storage.flow.GatewayRules;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.flow.RulesContext;
import io.fencegate.storage.flow.ServingRules;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseKind;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;

/**
 * The single gateway's rules, run by the leader on a table that includes its uncommitted records. Every response also
 * waits for a barrier requested after its request, so a deposed leader sends none. A read that has found a record waits
 * for that record, and any other response for all records proposed so far. So none rests on a record that is later lost.
 *
 * <p>The service thread; does not allocate.
 */
public final class LeaderRules implements GatewayRules {
    private final ServingRules rules;
    private final Proposals proposals;
    private final FenceTable committed;
    private final ResponseSink responses;

    /**
     * Creates the rules for one period of leadership.
     *
     * @param context a copy of the committed table, with {@code proposals} as recorder and an {@link AckTracker}
     * @param committed the table of the member's journal
     * @param responses sends the responses that are ready
     */
    public LeaderRules(
            final RulesContext context,
            final Proposals proposals,
            final FenceTable committed,
            final SessionLimits limits,
            final ResponseSink responses,
            final EventLoopCounters counters) {
        this.proposals = proposals;
        this.committed = committed;
        this.responses = responses;
        rules = new ServingRules(context, limits, this::onResponse, counters);
    }

    @Override
    public void onRequests(final Session session, final int responseCount) {
        for (int age = 0; age < responseCount; age++) {
            final PendingResponse response = session.responses().newest(age);
            if (response.kind() == ResponseKind.LAST_RECORD) {
                response.holdUntil(0, proposals.requestReadBarrier());
            } else {
                response.holdUntil(proposals.position(), proposals.requestBarrier());
            }
        }
    }

    @Override
    public void onTurn(final long nowNs, final long epochNs) {
        rules.onTurn(nowNs, epochNs);
    }

    @Override
    public RequestHandler requests() {
        return rules.requests();
    }

    @Override
    public int recordsMax() {
        return rules.recordsMax();
    }

    @Override
    public boolean hasRoomForFence() {
        return rules.hasRoomForFence();
    }

    @Override
    public ResponseSink sink() {
        return rules.sink();
    }

    @Override
    public long durablePosition() {
        return rules.durablePosition();
    }

    @Override
    public long fenceOffsetSynced() {
        return rules.fenceOffsetSynced();
    }

    @Override
    public void onEnd(final Session session, final SessionEnd reason) {
        rules.onEnd(session, reason);
    }

    /** Only the committed table has locators. Its last record is the one that the read found, or a newer one. */
    private ResponseSink.Result onResponse(
            final Session session, final PendingResponse response, final long durablePosition) {
        if (response.kind() == ResponseKind.LAST_RECORD && response.record().locator() == 0) {
            response.refreshLastRecord(committed);
            if (response.record().position() > durablePosition) {
                return ResponseSink.Result.WAITS;
            }
        }
        return responses.onResponse(session, response, durablePosition);
    }
}
