package io.fencegate.replica.log;

import io.fencegate.cluster.rules.Rounds;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.grant.Sealer;
import io.fencegate.replica.state.AckTracker;
import io.fencegate.replica.state.LeaderRules;
import io.fencegate.replica.state.ReplicaState;
import io.fencegate.storage.flow.EventLoopCounters;
import io.fencegate.storage.flow.GatewayRules;
import io.fencegate.storage.flow.RulesContext;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.SessionLimits;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * One period in which a member decides requests. It starts when the member has applied the whole log and no other can
 * append to it. When it ends, its uncommitted decisions are dropped.
 * <pre>
 *   request -> rules() -> flush() -> log -> onApplied() -> onConfirmed() -> response
 *   read    -> rules() -> flush() -> round -> onAnswered()                -> response
 * </pre>
 *
 * <p>The service thread. Uses no clock or I/O, and does not allocate after its construction.
 */
public final class Leadership {
    private final AckTracker acks = new AckTracker();
    private final ReplicaState state;
    private final BatchPublisher batches;
    private final LeaderRules rules;
    private final OffHeapFenceTable fences;
    private final OffsetAssigner assigner;

    /** The round that has not been answered yet, or 0. Requests that arrive meanwhile share the next. */
    private long round;

    private long roundBarrier;

    /**
     * The local settings by which a leader decides.
     *
     * @param sealer verifies opens
     * @param limits the session limits
     * @param scope the token issuer and the partition that the gateway serves
     */
    public record Settings(Sealer sealer, SessionLimits limits, GatewayScope scope) {}

    /**
     * Starts to lead from the committed state.
     *
     * @param state the committed state, which must end where the log ends
     * @param memory overwritten by this period
     * @param responses sends responses; it reads records by the locators of {@code state}'s table
     * @param isLowOnSpace whether writes are refused with {@code STORAGE_FULL}
     * @param spareLength the bytes of snapshot chunks that the members can take even then
     */
    public Leadership(
            final ReplicaState state,
            final LeaderMemory memory,
            final Settings settings,
            final ResponseSink responses,
            final EventLoopCounters counters,
            final BooleanSupplier isLowOnSpace,
            final LongSupplier spareLength) {
        state.checkEndsWithLog();
        this.state = state;
        fences = memory.fences();
        fences.copyFrom(state.fences());
        batches = new BatchPublisher(memory.records(), state.end(), state.generation(), isLowOnSpace, spareLength);
        final RulesContext context = new RulesContext(fences, settings.sealer(), batches, acks, true, settings.scope());
        rules = new LeaderRules(context, batches, state.fences(), settings.limits(), responses, counters);
        assigner = new OffsetAssigner(fences, batches);
        batches.requestBarrier();
    }

    /** {@return the rules for the event loop} */
    public GatewayRules rules() {
        return rules;
    }

    /** {@return whether reading more requests would no longer make the next log entry longer} */
    public boolean hasFullBatch() {
        return batches.hasFullBatch();
    }

    /**
     * Sends the decided records to the log, and starts a round if a barrier needs one. The first barrier is always an
     * entry, because only that shows that the records of earlier terms are committed.
     *
     * @return the number of entries
     */
    public int flush(final LogOutput log, final Rounds rounds) {
        final long acknowledged = acknowledgedBarrier();
        if (acknowledged == 0 || !rounds.areAnswered()) {
            return batches.flush(log, acknowledged);
        }
        final int entries = batches.flushRecords(log);
        if (round == 0 && batches.needsRound(acknowledged)) {
            roundBarrier = batches.takeBarrier();
            round = rounds.start();
        }
        return entries;
    }

    /** Acknowledges the barrier of a round that a majority has answered. Returns the work count. */
    public int onAnswered(final Rounds rounds) {
        if (round == 0 || rounds.confirmed() < round) {
            return 0;
        }
        acks.onBarrier(roundBarrier);
        round = 0;
        return 1;
    }

    /**
     * Notes that the member has applied an entry of this period.
     *
     * @param logPosition the entry's end
     * @param barrier what {@link LogAdapter#apply} returned
     */
    public void onApplied(final long logPosition, final long barrier) {
        acks.onApplied(logPosition, barrier, state.position());
    }

    /**
     * Lets the responses for confirmed entries be sent.
     *
     * @param logPosition that a majority has confirmed in this term
     * @return the number of newly acknowledged entries
     */
    public int onConfirmed(final long logPosition) {
        final int entries = acks.onConfirmed(logPosition);
        assigner.onAcknowledged(acks.syncedPosition());
        return entries;
    }

    /**
     * Takes a step towards numbering a journal from before offsets. Call it once per duty cycle while serving.
     *
     * @return the work count, which is 0 for a journal that is numbered
     */
    public int assignOffsets() {
        return assigner.propose();
    }

    /** {@return whether offsets may be shown to clients, once a first barrier is acknowledged} */
    public boolean isNumbered() {
        return fences.isNumbered();
    }

    /** Requests a barrier for a read of what is acknowledged, and returns its number. */
    public long requestBarrier() {
        return batches.requestReadBarrier();
    }

    /** {@return the last acknowledged barrier, or 0} */
    public long acknowledgedBarrier() {
        return acks.fenceOffsetSynced();
    }

    /** {@return the journal position up to which records are acknowledged, or 0} */
    public long acknowledgedPosition() {
        return acks.syncedPosition();
    }
}
