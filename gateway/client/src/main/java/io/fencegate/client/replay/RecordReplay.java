package io.fencegate.client.replay;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.error.AcknowledgedWritesLostException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.gateway.LeaderFinder;
import io.fencegate.client.gateway.SessionChannel;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.client.session.leader.SilenceTimer;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.codecs.ReplayModes;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;

/**
 * Streams a resource's records in order, each once. After a lost connection it resumes after the last delivered record.
 * With a replicated gateway it reads from the leader, and resumes in the same way at the next one. A deletion is a
 * record like any other, and does not end the replay.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class RecordReplay implements AutoCloseable {
    private static final int POLL_LIMIT = 64;

    /**
     * Internal: the parts of the client that a replay uses.
     *
     * @param driver supplies the Aeron client, or null while disconnected
     * @param gateway the gateway's address
     * @param clientId the client ID
     * @param times the timeouts
     * @param thread detects concurrent use
     * @param timer the timer of blocking calls
     */
    public record Place(
            Supplier<Aeron> driver,
            GatewayPlace gateway,
            long clientId,
            CallTimes times,
            ClientThread thread,
            CallTimer timer) {}

    private final ReplayResponseHandler responseHandler = new ResponseHandler();
    private final PayloadCrc payloadCrc = new PayloadCrc();
    private final ReplayedRecord last = new ReplayedRecord();
    private final Place context;
    private final ReplayRange range;
    private final FollowerCursor cursor;
    private final Backoff backoff;
    private final RetryTimer startRetry;
    private final SilenceTimer silence = new SilenceTimer();

    /** Null for a single gateway. */
    private LeaderFinder finder;

    private GatewayPlace address;

    /** The first retained position, while the replay resumes there because its own start was trimmed; otherwise 0. */
    private long retainedFrom;

    private long positionRequested;
    private long fragments;
    private ReplaySession session;
    private GatewayIdentity knownIdentity;
    private ReplayedRecord received;
    private Throwable listenerFailure;
    private RuntimeException fatalError;
    private String lossReason = "";
    private int connectionsServed;
    private boolean isBegun;
    private boolean hasDelivered;
    private boolean isAbandonedWithoutRecord;
    private boolean isResuming;
    private boolean isLastTrimmed;
    private boolean isCatchingUp;
    private long generationDelivered;
    private boolean isHistoryMissing;
    private boolean isDone;
    private boolean isClosed;

    /**
     * Internal: use {@link io.fencegate.client.FencegateClient#replay} instead.
     *
     * @param context the parts of the client
     * @param range the records to replay
     */
    public RecordReplay(final Place context, final ReplayRange range) {
        this.context = context;
        this.range = range;
        cursor = new FollowerCursor(range);
        backoff =
                context.times().newBackoff(bound -> ThreadLocalRandom.current().nextLong(bound + 1));
        startRetry = context.times().newRetryTimer();
        useAddress(context.gateway());
    }

    private void useAddress(final GatewayPlace current) {
        address = current;
        finder = LeaderFinder.ifReplicated(context.driver(), address, context.clientId(), "", context.times());
    }

    /**
     * Delivers the records that have arrived, without blocking or allocating per record. A failure is thrown again by
     * every later call, unless it came from the handler.
     *
     * @param handler receives each record on the calling thread
     * @param limit the maximum number of fragments to read; a record takes one per 1,300 bytes or so
     * @return the work count; 0 if idle
     * @throws RefusedException with {@code UNKNOWN_RESOURCE} or {@code NO_RECORD} if there are no records;
     *     {@code TRIMMED} if retention removed the next one; {@code CORRUPT_PAYLOAD} if it is damaged;
     *     {@code SESSION_LIMIT} or {@code OVERLOADED} if the gateway is busy; {@code LOGIN_REQUIRED},
     *     {@code WRONG_CREDENTIALS} or {@code NOT_ALLOWED} if access is denied
     * @throws GatewayWentBackException if the gateway's journal was replaced or restored
     * @throws AcknowledgedWritesLostException if the gateway has lost a record that it delivered
     * @throws IllegalStateException if the replay was closed before it completed
     */
    public int poll(final ReplayListener handler, final int limit) {
        context.thread().enterAlone();
        try {
            return work(handler, limit);
        } finally {
            context.thread().exit(true);
        }
    }

    /**
     * Blocks until every record in the range is delivered. For a following range it never returns normally. It also
     * throws the exceptions of {@link #poll}.
     *
     * @param handler receives each record on the calling thread
     * @throws NotReachableException if the gateway is unavailable for the call timeout, or the thread is interrupted
     * @throws RefusedException if the gateway refuses the replay
     */
    public void readAll(final ReplayListener handler) {
        context.thread().enterAlone();
        try {
            final CallTimer timer = context.timer();
            timer.begin(context.times().callTimeoutNs());
            int served = connectionsServed;
            while (!isDone) {
                final int workCount = work(handler, POLL_LIMIT);
                if (served != connectionsServed) {
                    served = connectionsServed;
                    timer.begin(context.times().callTimeoutNs());
                }
                // No timeout once the replay has started: millions of other records may lie between two of this
                // resource.
                if (isBegun ? Thread.currentThread().isInterrupted() : timer.isOver()) {
                    throw unreachable();
                }
                timer.idle(workCount);
            }
        } finally {
            context.thread().exit(true);
        }
    }

    /**
     * Creates an exception for a caller that enforces its own timeout around {@link #poll}.
     *
     * @return an exception with the reason for the last connection failure
     */
    public NotReachableException unreachable() {
        return NotReachableException.ofGateway(
                "unreachable=gateway resource=" + range.resource() + " "
                        + (lossReason.isEmpty() ? "replay=unanswered" : lossReason)
                        + (finder == null ? "" : finder.report()),
                null);
    }

    /** {@return whether all records were delivered; always false for a following or failed replay} */
    public boolean isDone() {
        return isDone;
    }

    /** {@return whether the gateway has accepted the request, has fixed its start, and is still connected} */
    public boolean isBegun() {
        return isBegun && (positionRequested != ReplayModes.POSITION_LAST || !range.isFollowing() || hasStarted());
    }

    /**
     * Reports whether a replay from the oldest retained record lacks earlier ones, because retention has removed them.
     * It is known before the first record is delivered.
     *
     * @return true if the delivered history is known to be incomplete
     */
    public boolean isHistoryMissing() {
        return isHistoryMissing;
    }

    private boolean hasStarted() {
        return cursor.isSet() || last.position() > 0;
    }

    private int work(final ReplayListener handler, final int limit) {
        if (isDone) {
            return 0;
        }
        if (fatalError != null) {
            throw fatalError;
        }
        if (isClosed) {
            throw new IllegalStateException(
                    "The replay is closed: resource=" + range.resource() + ". Start a new one.");
        }
        final long nowNs = context.timer().nowNs();
        followHosts(nowNs);
        if (session == null) {
            if (!backoff.mayTry(nowNs)) {
                return 0;
            }
            return finder == null ? connect(address, nowNs) : findLeader(nowNs);
        }

        int workCount = 0;
        while (workCount < limit && isActive() && listenerFailure == null && session.poll() > 0) {
            deliver(handler);
            workCount++;
        }
        if (isActive()
                && !isBegun
                && startRetry.isLate(nowNs - context.gateway().startDelayNs())) {
            session.markLost("timedOut=replay");
        }
        if (!isActive()) {
            lossReason = session.lossReason();
            drop(nowNs);
        } else if (finder != null) {
            watchOtherMembers(nowNs, workCount);
        }
        if (fatalError != null) {
            throw fatalError;
        }
        if (listenerFailure != null) {
            final Throwable thrown = listenerFailure;
            listenerFailure = null;
            LangUtil.rethrowUnchecked(thrown);
        }
        return workCount;
    }

    /** Calls the listener outside Aeron's poll, so that no mapped memory is in use however long it takes. */
    private void deliver(final ReplayListener handler) {
        final ReplayedRecord record = received;
        if (record == null) {
            return;
        }
        received = null;
        context.thread().onQuiescent();
        try {
            handler.onRecord(record);
        } catch (final Throwable thrown) {
            listenerFailure = thrown;
        }
    }

    /** Nothing may be delivered after an unusable message, because a record would be missing. */
    private boolean isActive() {
        return !isDone && fatalError == null && !session.isLost();
    }

    private void followHosts(final long nowNs) {
        final GatewayPlace current = address.current();
        if (current != address) {
            if (session != null && !current.keepsSessionsOf(address)) {
                lossReason = "replaced=hosts";
                drop(nowNs);
            }
            CloseHelper.close(finder);
            useAddress(current);
            backoff.onSuccess();
        }
        if (finder == null && !isBegun) {
            address.onMissed();
        }
    }

    private int findLeader(final long nowNs) {
        final GatewaySession welcomed = finder.poll(nowNs, false, true);
        if (welcomed != null) {
            welcomed.close();
            return connect(finder.leader(), nowNs);
        }
        if (finder.refusal() != null) {
            fatalError = new RefusedException(finder.refusal(), range.resource(), 0, "");
            finder.close();
            throw fatalError;
        }
        return 0;
    }

    /**
     * A dead leader looks like one without new records, so the first silence starts a search of the other members. The
     * search continues when records arrive again, or a slow stream would open new connections for each record.
     */
    private void watchOtherMembers(final long nowNs, final int fragmentsRead) {
        fragments += fragmentsRead;
        if (finder.isSearching() || silence.isSilent(nowNs, true, fragments)) {
            final GatewaySession welcomed = finder.poll(nowNs, true, !isBegun);
            if (welcomed != null) {
                welcomed.close();
                lossReason = "replaced=leader";
                drop(nowNs);
                connect(finder.leader(), nowNs);
            }
        }
    }

    private int connect(final GatewayPlace gateway, final long nowNs) {
        try {
            final SessionChannel.Factory channels = SessionChannel.to(gateway, StreamKind.READS, context.driver());
            if (channels == null) {
                return 0;
            }
            isResuming = last.position() > 0 && !isLastTrimmed && retainedFrom == 0;
            final ReplayRange remaining = remainingRange();
            positionRequested = remaining.position();
            final int mode = (remaining.isFollowing() ? ReplayModes.FOLLOWING_WITH_PROGRESS : ReplayModes.UP_TO_NOW)
                    | ReplayModes.WITH_OFFSETS;
            session = new ReplaySession(channels, context.clientId(), remaining, (short) mode, responseHandler);
            silence.reset();
            startRetry.next(nowNs);
        } catch (final AeronException unreachable) {
            lossReason = "unreachable=mediaDriver";
            backoff.onFailure(nowNs);
        }
        return 1;
    }

    private ReplayRange remainingRange() {
        if (retainedFrom > 0) {
            return range.withPosition(retainedFrom);
        }
        if (last.position() == 0) {
            return remainingRangeBeforeFirstRecord();
        }
        final ReplayRange remaining = isLastTrimmed
                ? range.fromWrite(last.token(), last.sequence() + 1)
                : range.fromPosition(last.position());
        return isCatchingUp ? remaining.upToNow() : remaining;
    }

    private ReplayRange remainingRangeBeforeFirstRecord() {
        if (cursor.isSet() && (range.position() == 0 || range.startsAtLast())) {
            // Unlike position 0, this makes the gateway report what retention has removed meanwhile.
            return range.withPosition(1);
        }
        return range;
    }

    private void drop(final long nowNs) {
        CloseHelper.close(session);
        session = null;
        if (isBegun && !isAbandonedWithoutRecord) {
            connectionsServed++;
            backoff.onSuccess();
        }
        if (isDone || fatalError != null) {
            CloseHelper.close(finder);
        }
        if (retainedFrom == positionRequested) {
            // That attempt has failed, and the next gateway may have another history.
            retainedFrom = 0;
        }
        isBegun = false;
        backoff.onFailure(nowNs);
    }

    /** Abandons the connection. If it delivered no record, the backoff and the call timeout are not reset. */
    private void abandon(final String reason) {
        isAbandonedWithoutRecord = !hasDelivered;
        session.markLost(reason);
    }

    /** Closes the replay and its connection. Must not be called from a listener. */
    @Override
    public void close() {
        context.thread().enterAlone();
        try {
            isClosed = true;
            CloseHelper.closeAll(finder, session);
            session = null;
        } finally {
            context.thread().exit(true);
        }
    }

    /** Handles the gateway's responses on the client's thread. */
    private final class ResponseHandler implements ReplayResponseHandler {
        @Override
        public void onStarted(final long journalId, final long generation) {
            final GatewayIdentity found = new GatewayIdentity(journalId, generation);
            if (knownIdentity != null && !knownIdentity.mayBecome(found)) {
                fatalError = new GatewayWentBackException(
                        knownIdentity.journalId(), knownIdentity.generation(), journalId, generation);
                return;
            }
            knownIdentity = found;
            startRetry.onAnswered();
            if (isResuming && range.isFollowing() && !isCatchingUp && generation != generationDelivered) {
                // If the restart truncated the last delivered record, a following replay would not notice until the
                // next write. So check with a bounded replay first.
                isCatchingUp = true;
                abandon("restarted=gateway");
                return;
            }
            isBegun = true;
            hasDelivered = false;
            isAbandonedWithoutRecord = false;
        }

        @Override
        public void onRecord(final ReplayedRecord record, final int crc) {
            if (retainedFrom > 0) {
                fatalError = refusal(Verdict.TRIMMED, retainedFrom);
                return;
            }
            if (last.position() == 0 && cursor.isBeforeStart(record)) {
                return;
            }
            if (isResuming) {
                isResuming = false;
                generationDelivered = knownIdentity.generation();
                if (!record.isSame(last)) {
                    fatalError = lost(record.token() == last.token() ? record.sequence() : 0);
                }
                return;
            }
            if (!record.isDeletion()
                    && payloadCrc.compute(record.payload(), 0, record.payload().capacity()) != crc) {
                fatalError = new RefusedException(
                        Verdict.CORRUPT_PAYLOAD, range.resource(), 0, "detectedBy=client during=replay");
                return;
            }
            last.identity(record.token(), record.sequence(), record.generation(), record.position());
            hasDelivered = true;
            isLastTrimmed = false;
            generationDelivered = knownIdentity.generation();
            received = record;
        }

        @Override
        public void onProgress(final long position, final long positionEnd, final long generationTrimmed) {
            if (!isBegun) {
                abandon("unexpected=ReplayProgress");
            } else if (isResuming) {
                if (position >= last.position() || positionEnd < last.position()) {
                    fatalError = lost(0);
                }
            } else if (retainedFrom > 0 && !cursor.knows(generationTrimmed)) {
                fatalError = refusal(Verdict.TRIMMED, retainedFrom);
            } else {
                retainedFrom = 0;
                cursor.advance(knownIdentity.generation(), position, positionEnd);
            }
        }

        @Override
        public void onHistory(final boolean isMissing) {
            isHistoryMissing |= isMissing;
        }

        private RefusedException refusal(final Verdict verdict, final long positionFirst) {
            return new RefusedException(
                    verdict, range.resource(), 0, positionFirst == 0 ? "" : "positionFirst=" + positionFirst);
        }

        /** Whether retention has removed only what this follower has read. */
        private boolean mayResumeAt(final long positionFirst) {
            return positionFirst > Math.max(positionRequested, last.position()) && cursor.reaches(positionFirst);
        }

        private AcknowledgedWritesLostException lost(final long sequenceFound) {
            return new AcknowledgedWritesLostException(range.resource(), last.token(), last.sequence(), sequenceFound);
        }

        @Override
        public void onEnded(final Verdict verdict, final long positionFirst) {
            final boolean isTransient = verdict == Verdict.SESSION_LIMIT || verdict == Verdict.OVERLOADED;
            final boolean isEmpty = verdict == Verdict.NO_RECORD || verdict == Verdict.UNKNOWN_RESOURCE;
            if (isResuming && (verdict == Verdict.FOUND || isEmpty)) {
                fatalError = lost(0);
            } else if (verdict == Verdict.FOUND && isCatchingUp) {
                isCatchingUp = false;
                session.markLost("ended=catchingUp");
            } else if (verdict == Verdict.FOUND) {
                isDone = true;
            } else if (verdict == Verdict.TRIMMED && mayResumeAt(positionFirst)) {
                retainedFrom = positionFirst;
                isCatchingUp = false;
                session.markLost("refused=replay verdict=" + verdict);
            } else if (verdict == Verdict.TRIMMED && isResuming && knownIdentity.generation() == generationDelivered) {
                // Retention may have removed only the last delivered record, so ask for the next one. That is unsafe
                // after a gateway restart, which may have truncated the journal.
                isLastTrimmed = true;
                abandon("refused=replay verdict=" + verdict);
            } else if (verdict == Verdict.RECOVERING && finder != null
                    || context.gateway().toleratesRefusal(verdict)) {
                session.markLost("refused=replay verdict=" + verdict);
            } else if (isTransient && (last.position() > 0 || connectionsServed > 0)) {
                abandon("refused=replay verdict=" + verdict);
            } else {
                fatalError = refusal(verdict, positionFirst);
            }
        }

        @Override
        public void onUnreadable(final String details) {
            abandon("unreadable=answer " + details);
        }
    }
}
