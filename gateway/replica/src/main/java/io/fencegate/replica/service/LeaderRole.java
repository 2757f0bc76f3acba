package io.fencegate.replica.service;

import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.quorum.RoundSender;
import io.fencegate.cluster.rules.QuorumTracker;
import io.fencegate.replica.log.Leadership;
import io.fencegate.replica.log.LogAdapter;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.transfer.LeaderStatus;
import io.fencegate.storage.eventloop.PositionInquiry;
import io.fencegate.storage.replay.ReplayBounds;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Starts and ends this member's periods of leadership, and does the leader's part of each duty cycle.
 *
 * <p>An elected member opens a session with the log. Only the newest session's entries count, so when the member
 * applies the opening of its own, it has applied everything that will ever precede its entries. It then sends an empty
 * batch, and serves clients once a majority has confirmed that.
 *
 * <p>The service thread, except for the methods of {@link ReplayBounds} and {@link LeaderStatus}.
 */
final class LeaderRole implements ReplayBounds, LeaderStatus {
    private final MemberContext context;
    private final Replica replica;
    private final Consumer<String> progress;
    private final AtomicReference<CompletableFuture<LogPoint>> endRequested = new AtomicReference<>();
    private CompletableFuture<LogPoint> endPending;
    private long endBarrier;
    private long term = QuorumTracker.NO_TERM;
    private RoundSender roundSender;
    private LogSession session;
    private long sessionStartNs;
    private Leadership leadership;
    private long inquiryBarrier;
    private volatile long acknowledgedPosition;
    private volatile boolean isServing;
    private volatile boolean isNumbered;
    private volatile boolean isRetirementRequested;
    private volatile boolean isRetirementConfirmed;

    LeaderRole(final MemberContext context, final Replica replica, final Consumer<String> progress) {
        this.context = context;
        this.replica = replica;
        this.progress = progress;
    }

    /** Follows elections, and takes confirmations. Call it before the event loop's duty cycle. */
    int beforeRequests(final Cluster cluster, final long writerSession, final long nowNs) {
        final long leadingTerm =
                cluster.role() == Cluster.Role.LEADER ? context.quorum().leadingTerm() : QuorumTracker.NO_TERM;
        // A session can be closed while it connects, and is then never opened.
        final boolean isStuck =
                session != null && leadership == null && nowNs - sessionStartNs > LogSession.OPEN_TIMEOUT_NS;
        if (leadingTerm != term || isStuck || session != null && session.isLost()) {
            resign();
            term = leadingTerm;
        }
        if (term == QuorumTracker.NO_TERM) {
            return 0;
        }
        if (roundSender == null) {
            roundSender = context.newRoundSender().apply(cluster.aeron());
        }
        if (session == null) {
            session = new LogSession(cluster.aeron(), context.authenticator(), term);
            sessionStartNs = nowNs;
        }
        if (session.poll(nowNs)) {
            context.wakeConsensus().run();
        }
        if (leadership == null && !session.isLost() && session.is(writerSession)) {
            leadership = replica.newLeadership();
            session.closeOthers(cluster.clientSessions());
        }
        return leadership == null ? 0 : acknowledge() + completeInquiry() + respondWithEnd();
    }

    /** Sends what was decided to the log. Call it after the event loop's duty cycle. */
    int afterRequests() {
        if (leadership == null) {
            return 0;
        }
        if (isServing && isRetirementRequested) {
            return retire();
        }
        return assignOffsets() + leadership.flush(session, roundSender.rounds());
    }

    /** Offers the round that {@link #afterRequests} has started, or repeats one. Returns the work count. */
    int offerRound(final long nowNs) {
        return leadership == null ? 0 : roundSender.offer(term, nowNs);
    }

    boolean awaitsRound() {
        return leadership != null && roundSender.rounds().isRepeatNear();
    }

    /** Any thread. The sequencer has decided the resize, so the request is never withdrawn. */
    void requestRetirement() {
        isRetirementRequested = true;
        context.wakeService().run();
    }

    boolean isRetirementConfirmed() {
        return isRetirementConfirmed;
    }

    /** The entry is its session's last. The next session finds the log retired, or else proposes it again. */
    private int retire() {
        final DirectBuffer entry = LogAdapter.retireEntry();
        if (session.tryAppend(entry, 0, entry.capacity())) {
            resign();
        }
        return 1;
    }

    /** Whether the event loop should read more requests before the next log entry is sent. */
    boolean wantsMoreRequests() {
        return leadership != null && !leadership.hasFullBatch();
    }

    void onApplied(final long sessionId, final long logPosition, final long barrier) {
        if (leadership != null && session.is(sessionId)) {
            leadership.onApplied(logPosition, barrier);
        }
    }

    /** A session's entries no longer count, because it was closed or a newer one was opened. */
    void onWriterEnded(final long sessionId) {
        if (session != null && session.is(sessionId)) {
            resign();
        }
    }

    void resign() {
        if (isServing) {
            isServing = false;
            replica.agents().eventLoop().standBy();
            progress.accept("is no longer the leader: term=" + term);
        }
        leadership = null;
        inquiryBarrier = 0;
        if (endPending != null) {
            endPending.complete(LogPoint.NONE);
            endPending = null;
        }
        CloseHelper.close(session);
        session = null;
    }

    @Override
    public long durablePosition() {
        return acknowledgedPosition;
    }

    @Override
    public boolean isServing() {
        return isServing;
    }

    @Override
    public boolean isNumbered() {
        return isNumbered;
    }

    @Override
    public Future<LogPoint> confirmEnd() {
        if (!isServing) {
            return CompletableFuture.completedFuture(LogPoint.NONE);
        }
        final Future<LogPoint> end =
                endRequested.updateAndGet(shared -> shared == null ? new CompletableFuture<>() : shared);
        context.wakeService().run();
        return end;
    }

    /** Callers that arrive after the barrier was requested wait for the next one. */
    private int respondWithEnd() {
        int work = 0;
        if (endPending != null && leadership.acknowledgedBarrier() >= endBarrier) {
            endPending.complete(replica.state().end());
            endPending = null;
            work++;
        }
        if (endPending == null && endRequested.get() != null) {
            endPending = endRequested.getAndSet(null);
            endBarrier = leadership.requestBarrier();
            work++;
        }
        return work;
    }

    private int acknowledge() {
        final int batches = leadership.onConfirmed(context.quorum().confirmedPosition(term));
        roundSender.poll(term);
        if (leadership.acknowledgedPosition() > acknowledgedPosition) {
            acknowledgedPosition = leadership.acknowledgedPosition();
        }
        if (!isNumbered && leadership.acknowledgedBarrier() > 0 && leadership.isNumbered()) {
            // After the position, so that a reader finds the assignments among the durable records.
            isNumbered = true;
            if (isServing) {
                progress.accept("has assigned offsets to all resources: position=" + acknowledgedPosition);
            }
        }
        if (replica.journal().isRetired()) {
            isRetirementConfirmed |= leadership.acknowledgedBarrier() > 0;
        } else if (!isServing && leadership.acknowledgedBarrier() > 0) {
            replica.agents().eventLoop().lead(leadership.rules());
            isServing = true;
            progress.accept("is the leader: term=" + term + " position=" + acknowledgedPosition);
        }
        return batches + leadership.onAnswered(roundSender.rounds());
    }

    private int assignOffsets() {
        return !isNumbered && isServing ? leadership.assignOffsets() : 0;
    }

    /** Fetches, lists and the ends of replays are reads, so they wait for a barrier too. */
    private int completeInquiry() {
        final PositionInquiry inquiry = replica.agents().inquiry();
        if (!inquiry.isAsked()) {
            return 0;
        }
        if (inquiryBarrier == 0) {
            inquiryBarrier = leadership.requestBarrier();
            return 1;
        }
        if (leadership.acknowledgedBarrier() < inquiryBarrier) {
            return 0;
        }
        inquiryBarrier = 0;
        return inquiry.complete(replica.state().position());
    }
}
