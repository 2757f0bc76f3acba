package io.fencegate.storage.replay;

import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.storage.session.SessionEnd;
import java.io.UncheckedIOException;

/**
 * A connection that is used for one replay: its request, its first message and its last.
 *
 * <p>The replay agent's thread.
 */
final class ReplaySession implements ReaderProtocol {
    private final ReaderConnection connection;
    private final ReadContext context;
    private final ReplaySource source;

    /** Null unless the request was accepted. */
    private ReplayStream stream;

    private Quota quota;
    private boolean isBegunDue;

    /** Null until the replay is to end. */
    private Verdict verdict;

    private long positionFirst;
    private boolean isEndSent;

    ReplaySession(final ReaderConnection connection, final ReadContext context) {
        this.connection = connection;
        this.context = context;
        source = context.source;
    }

    @Override
    public void onRequest(final RequestHeader received, final long nowNs) {
        final ReplayRequest request = stream == null && verdict == null ? ReplayRequest.decode(received) : null;
        final Verdict refusal = refusalOf(request);
        if (refusal == Verdict.NOT_ALLOWED) {
            context.counters.onReadNotAllowed(
                    connection.session().permit().principal(),
                    request.name(),
                    0,
                    request.name().capacity());
        }
        if (refusal != null) {
            end(refusal);
            return;
        }
        final Quota needed = request.isFollowing() ? context.followingReplays : context.boundedReplays;
        if (needed.tryTake()) {
            quota = needed;
            stream = new ReplayStream(request, connection, context);
            isBegunDue = true;
        } else {
            end(Verdict.SESSION_LIMIT);
        }
    }

    private Verdict refusalOf(final ReplayRequest request) {
        if (!source.isServing()) {
            return Verdict.RECOVERING;
        }
        return request == null ? Verdict.MALFORMED : source.refusalOf(connection.session(), request.name());
    }

    @Override
    public boolean hasRoom() {
        return true;
    }

    @Override
    public int doWork(final long nowNs) {
        if (!source.isServing()) {
            end(Verdict.RECOVERING);
        }
        if (isBegunDue) {
            isBegunDue = !connection.trySend(context.replayPublisher.begun(source.identity(), source.generation()));
            return isBegunDue ? 0 : 1;
        }
        return verdict == null ? read(nowNs) : sendEnd();
    }

    private int read(final long nowNs) {
        try {
            final int work = stream.doWork(nowNs);
            end(stream.verdict());
            return verdict == null ? work : work + 1;
        } catch (final IndexPendingException later) {
            return 1;
        } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException unreadable) {
            end(source.verdictOf(unreadable));
            return 1;
        }
    }

    /** The first reason applies, and null is none. */
    private void end(final Verdict reason) {
        if (verdict == null && reason != null) {
            verdict = reason;
            positionFirst = reason == Verdict.TRIMMED ? source.index().positionStart() + 1 : 0;
            if (reason != Verdict.FOUND) {
                context.counters.countReplayRefused(reason);
            }
            close();
        }
    }

    private int sendEnd() {
        if (isEndSent || !connection.trySend(context.replayPublisher.ended(verdict, positionFirst))) {
            return 0;
        }
        isEndSent = true;
        connection.session().leave(SessionEnd.REPLAYED);
        return 1;
    }

    @Override
    public boolean isBusy() {
        return verdict != null || !stream.isParked();
    }

    @Override
    public void close() {
        if (quota != null) {
            quota.release();
            quota = null;
            source.waiters().remove(stream);
        }
    }
}
