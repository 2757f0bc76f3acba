package io.fencegate.client.replay;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.error.AcknowledgedWritesLostException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;

/**
 * The records of a resource, in their order, each once. A lost connection is begun anew by itself, and goes on behind the
 * last record that was told.
 *
 * <p>The client's thread. {@link #poll} does not wait, and does not allocate per record.
 */
public final class RecordReplay implements AutoCloseable {
    private static final int POLL_LIMIT = 64;

    /** What a replay needs of its client. */
    public record Place(
            Supplier<Aeron> driver,
            GatewayPlace gateway,
            long clientId,
            CallTimes times,
            ClientThread thread,
            CallTimer timer) {}

    private final ReplayAnswers answers = new Answers();
    private final PayloadCrc payloadCrc = new PayloadCrc();
    private final ReplayedRecord last = new ReplayedRecord();
    private final Place place;
    private final ReplayRange range;
    private final Backoff backoff;
    private final RetryTimer beginRetry;
    private ReplaySession session;
    private GatewayIdentity known;
    private ReplayedRecord received;
    private Throwable failure;
    private RuntimeException end;
    private String lossReason = "";
    private int connectionsServed;
    private boolean isBegun;
    private boolean hasTold;
    private boolean isFruitless;
    private boolean isResuming;
    private boolean isLastTrimmed;
    private boolean isCatchingUp;
    private long generationTold;
    private boolean isDone;
    private boolean isClosed;

    /**
     * Nothing is asked for yet.
     *
     * @param place of the client
     * @param range of records
     */
    public RecordReplay(final Place place, final ReplayRange range) {
        this.place = place;
        this.range = range;
        backoff = place.times().newBackoff(bound -> ThreadLocalRandom.current().nextLong(bound + 1));
        beginRetry = place.times().newRetryTimer();
    }

    /**
     * Tells the records that have come, and does not wait. What a replay fails with, but for what the handler throws, it
     * fails with again at every later call.
     *
     * @param handler of each record
     * @param limit of fragments to take in: a record has one for each 1,300 bytes or so
     * @return work done
     * @throws RefusedException with UNKNOWN_RESOURCE or NO_RECORD where there is nothing, TRIMMED where retention has removed
     *     what was to come next, SESSION_LIMIT or OVERLOADED where the gateway does not replay now, LOGIN_REQUIRED,
     *     WRONG_CREDENTIALS or NOT_ALLOWED where this client may not have it
     * @throws GatewayWentBackException if the gateway has another journal than before, or an earlier generation of it
     * @throws AcknowledgedWritesLostException if it does not know any more what it had told
     * @throws IllegalStateException if it was closed before its end
     */
    public int poll(final ReplayListener handler, final int limit) {
        place.thread().enterAlone();
        try {
            return work(handler, limit);
        } finally {
            place.thread().exit(true);
        }
    }

    /**
     * Tells every record of the range, and returns when all are told; of a range that follows, never.
     *
     * @param handler of each record
     * @throws NotReachableException if the gateway was not reached, or refused to go on, for the time of a call, or this thread
     *     was interrupted
     * @throws RefusedException as {@link #poll} does, and what else that throws
     */
    public void readAll(final ReplayListener handler) {
        place.thread().enterAlone();
        try {
            final CallTimer timer = place.timer();
            timer.begin(place.times().callTimeoutNs());
            int served = connectionsServed;
            while (!isDone) {
                final int workCount = work(handler, POLL_LIMIT);
                if (served != connectionsServed) {
                    served = connectionsServed;
                    timer.begin(place.times().callTimeoutNs());
                }
                // Between two records of a resource may stand millions of others.
                if (isBegun ? Thread.currentThread().isInterrupted() : timer.isOver()) {
                    throw unreachable();
                }
                timer.idle(workCount);
            }
        } finally {
            place.thread().exit(true);
        }
    }

    /** What a caller throws who has waited for too long. @return with the reason why the gateway was not reached */
    public NotReachableException unreachable() {
        return NotReachableException.ofGateway(
                "unreachable=gateway resource=" + range.resource() + " "
                        + (lossReason.isEmpty() ? "replay=unanswered" : lossReason),
                null);
    }

    /** Whether every record of the range was told. @return true for good; never where the range follows, or it failed */
    public boolean isDone() {
        return isDone;
    }

    /** Whether a gateway has taken the request, and the connection stands. @return false while it is sought */
    public boolean isBegun() {
        return isBegun;
    }

    private int work(final ReplayListener handler, final int limit) {
        if (isDone) {
            return 0;
        }
        if (end != null) {
            throw end;
        }
        if (isClosed) {
            throw new IllegalStateException(
                    "The replay is closed: resource=" + range.resource() + ". Start a new one.");
        }
        final long nowNs = place.timer().nowNs();
        if (session == null) {
            return backoff.mayTry(nowNs) ? connect(nowNs) : 0;
        }

        int workCount = 0;
        while (workCount < limit && isGoingOn() && failure == null && session.poll() > 0) {
            deliver(handler);
            workCount++;
        }
        if (isGoingOn() && !isBegun && beginRetry.isLate(nowNs)) {
            session.lose("timedOut=replay");
        }
        if (!isGoingOn()) {
            lossReason = session.lossReason();
            drop(nowNs);
        }
        if (end != null) {
            throw end;
        }
        if (failure != null) {
            final Throwable thrown = failure;
            failure = null;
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
        place.thread().onQuiescent();
        try {
            handler.onRecord(record);
        } catch (final Throwable thrown) {
            failure = thrown;
        }
    }

    /** Behind a message that could not be used nothing may be told: a record would be missing. */
    private boolean isGoingOn() {
        return !isDone && end == null && !session.isLost();
    }

    private int connect(final long nowNs) {
        try {
            final Aeron aeron = place.driver().get();
            if (aeron == null) {
                return 0;
            }
            isResuming = last.position() > 0 && !isLastTrimmed;
            session = new ReplaySession(aeron, place.gateway(), place.clientId(), rest(), answers);
            beginRetry.next(nowNs);
        } catch (final AeronException unreachable) {
            lossReason = "unreachable=mediaDriver";
            backoff.onFailure(nowNs);
        }
        return 1;
    }

    private ReplayRange rest() {
        if (last.position() == 0) {
            return range;
        }
        final ReplayRange rest = isLastTrimmed
                ? range.fromWrite(last.token(), last.sequence() + 1)
                : range.fromPosition(last.position());
        return isCatchingUp ? rest.upToNow() : rest;
    }

    private void drop(final long nowNs) {
        CloseHelper.close(session);
        session = null;
        if (isBegun && !isFruitless) {
            connectionsServed++;
            backoff.onSuccess();
        }
        isBegun = false;
        backoff.onFailure(nowNs);
    }

    /** This connection is of no use any more. If it never was, the next one is no fresh start. */
    private void giveUp(final String reason) {
        isFruitless = !hasTold;
        session.lose(reason);
    }

    /** Ends the replay, at any time. */
    @Override
    public void close() {
        place.thread().enterAlone();
        try {
            isClosed = true;
            CloseHelper.close(session);
            session = null;
        } finally {
            place.thread().exit(true);
        }
    }

    /** What the gateway says, on the client's thread. */
    private final class Answers implements ReplayAnswers {
        @Override
        public void onBegun(final long journalId, final long generation) {
            final GatewayIdentity found = new GatewayIdentity(journalId, generation);
            if (known != null && !known.mayBecome(found)) {
                end = new GatewayWentBackException(known.journalId(), known.generation(), journalId, generation);
                return;
            }
            known = found;
            beginRetry.onAnswered();
            if (isResuming && range.isFollowing() && !isCatchingUp && generation != generationTold) {
                // Where a cut has taken the last record, who follows would hear nothing, for as long as nobody writes.
                isCatchingUp = true;
                giveUp("restarted=gateway");
                return;
            }
            isBegun = true;
            hasTold = false;
            isFruitless = false;
        }

        @Override
        public void onRecord(final ReplayedRecord record, final int crc) {
            if (isResuming) {
                isResuming = false;
                generationTold = known.generation();
                if (!record.isSame(last)) {
                    end = lost(record.token() == last.token() ? record.sequence() : 0);
                }
                return;
            }
            if (payloadCrc.compute(record.payload(), 0, record.payload().capacity()) != crc) {
                end = new RefusedException(
                        Verdict.CORRUPT_PAYLOAD, range.resource(), 0, "detectedBy=client during=replay");
                return;
            }
            last.identity(record.token(), record.sequence(), record.generation(), record.position());
            hasTold = true;
            isLastTrimmed = false;
            generationTold = known.generation();
            received = record;
        }

        private AcknowledgedWritesLostException lost(final long sequenceFound) {
            return new AcknowledgedWritesLostException(range.resource(), last.token(), last.sequence(), sequenceFound);
        }

        @Override
        public void onEnded(final Verdict verdict, final long positionFirst) {
            final boolean isPassing = verdict == Verdict.SESSION_LIMIT || verdict == Verdict.OVERLOADED;
            final boolean isNothing = verdict == Verdict.NO_RECORD || verdict == Verdict.UNKNOWN_RESOURCE;
            if (isResuming && (verdict == Verdict.FOUND || isNothing)) {
                end = lost(0);
            } else if (verdict == Verdict.FOUND && isCatchingUp) {
                isCatchingUp = false;
                session.lose("ended=catchingUp");
            } else if (verdict == Verdict.FOUND) {
                isDone = true;
            } else if (verdict == Verdict.TRIMMED && isResuming && known.generation() == generationTold) {
                // It may be the last record that was told, and the next one is there.
                // Of a gateway that was started since, nobody could tell: there may have been a cut.
                isLastTrimmed = true;
                giveUp("refused=replay verdict=" + verdict);
            } else if (isPassing && (last.position() > 0 || connectionsServed > 0)) {
                giveUp("refused=replay verdict=" + verdict);
            } else {
                end = new RefusedException(
                        verdict, range.resource(), 0, positionFirst == 0 ? "" : "positionFirst=" + positionFirst);
            }
        }

        @Override
        public void onUnreadable(final String facts) {
            giveUp("unreadable=answer " + facts);
        }
    }
}
