package io.fencegate.storage.replay;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.index.NameHistory;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;

/**
 * Sends the records of one replay, with its progress reports and offsets. A record is passed only once it is sent, so
 * back pressure needs no buffer.
 *
 * <p>The replay agent's thread; does not allocate per record.
 */
final class ReplayStream extends Waiters.Waiter {
    private static final int RECORDS_PER_CYCLE = 256;

    /** How often a follower that has nothing to read moves past the records of others, and reports that. */
    private static final long PROGRESS_INTERVAL_NS = 100_000_000L;

    private static final long NOT_REPORTED = -1;

    private final ReplayRequest request;
    private final ReaderConnection connection;
    private final ReadContext context;
    private final JournalIndex index;
    private final ReadPoint readPoint;
    private final RecordView record;

    /** Null until the index has reached the read point. */
    private NameHistory history;

    private long positionEnd;

    /** How a replay that does not follow ends if it sees no record. */
    private Verdict verdictIfEmpty;

    private Verdict verdict;
    private long parkedNs;
    private long positionReported = NOT_REPORTED;
    private long reportedNs;

    /** The offset that the client will give to the next record. */
    private long offsetExpected = WireLimits.NO_OFFSET;

    private boolean hasWarned;

    ReplayStream(final ReplayRequest request, final ReaderConnection connection, final ReadContext context) {
        this.request = request;
        this.connection = connection;
        this.context = context;
        index = context.source.index();
        record = context.record;
        readPoint = context.newReadPoint();
        final boolean needsLast = !request.isFollowing() || request.startsAtLast();
        readPoint.require(needsLast ? ReadPoint.Freshness.ACCEPTED : ReadPoint.Freshness.ACKNOWLEDGED);
    }

    @Override
    void wake() {
        connection.activate();
    }

    /** Returns how the replay ends, or null while it goes on. */
    Verdict verdict() {
        return verdict;
    }

    /** Sends some records, and returns the work count. Throws what the index throws, and can then be called again. */
    int doWork(final long nowNs) {
        if (isParked() && nowNs - parkedNs < PROGRESS_INTERVAL_NS || history == null && !tryStart()) {
            return 0;
        }
        context.source.waiters().remove(this);
        if (!context.source.isReadable()) {
            throwIfFailed();
            return 0;
        }
        int work = 0;
        while (work < RECORDS_PER_CYCLE && trySendNext(nowNs)) {
            work++;
        }
        return work;
    }

    private boolean tryStart() {
        final boolean isCurrent = readPoint.isReached();
        if (!isCurrent && readPoint.failure() == null) {
            return false;
        }
        if (!isCurrent && (!context.source.isReadable() || request.startsAtLast())) {
            throw readPoint.failure();
        }
        final FenceState resource = index.log().select(request.name()).resource();
        final long positionLast = resource.lastPosition() > 0 ? resource.lastPosition() : index.position();
        // An index that is stuck at damage gives the records before that, and then the error.
        positionEnd = request.isFollowing() || !isCurrent ? Long.MAX_VALUE : positionLast;
        verdictIfEmpty = verdictIfEmpty(resource);
        final long positionOfValue = resource.hasRecord() ? resource.lastPosition() : index.position() + 1;
        history = new NameHistory(
                index,
                request.name(),
                request.startsAtLast() ? positionOfValue : request.position(),
                request.token(),
                request.sequence());
        return true;
    }

    private Verdict verdictIfEmpty(final FenceState resource) {
        final boolean isDeletionTrimmed = !resource.hasRecord() && resource.lastPosition() <= index.positionStart();
        if (resource.lastPosition() > 0 && !(isDeletionTrimmed && request.startsAtOldest())) {
            return Verdict.FOUND;
        }
        return resource.handle() == RecordView.NO_HANDLE ? Verdict.UNKNOWN_RESOURCE : Verdict.NO_RECORD;
    }

    /** Sends one message, or else notes why there is none. */
    private boolean trySendNext(final long nowNs) {
        final NameHistory.Step step = history.peek(positionEnd, record);
        if (step == NameHistory.Step.TRIMMED) {
            verdict = Verdict.TRIMMED;
            return false;
        }
        if (request.wantsOffsets() && history.isIncomplete() && !hasWarned) {
            hasWarned = connection.trySend(context.replayPublisher.offset(offsetExpected, true));
            return hasWarned;
        }
        final long positionRead = step == NameHistory.Step.RECORD ? record.position() - 1 : index.position();
        if (isProgressDue(positionRead, nowNs)) {
            return trySendProgress(positionRead, nowNs);
        }
        if (step == NameHistory.Step.RECORD) {
            return trySendRecord(nowNs);
        }
        onEnd(nowNs);
        return false;
    }

    private boolean isProgressDue(final long position, final long nowNs) {
        return request.wantsProgress()
                && !history.isGapPossible()
                && (positionReported == NOT_REPORTED
                        || position > positionReported && nowNs - reportedNs >= PROGRESS_INTERVAL_NS);
    }

    private boolean trySendProgress(final long position, final long nowNs) {
        final long positionDurable = context.source.durablePosition();
        if (!connection.trySend(
                context.replayPublisher.progress(position, positionDurable, index.generationRemoved()))) {
            return false;
        }
        positionReported = position;
        reportedNs = nowNs;
        return true;
    }

    private boolean trySendRecord(final long nowNs) {
        if (record.flags() != RecordFlags.NONE) {
            // The client could not tell a snapshot's chunk from a record. The next record gets its offset again.
            offsetExpected = WireLimits.NO_OFFSET;
            history.pass(record);
            return true;
        }
        if (request.wantsOffsets() && offsetExpected == WireLimits.NO_OFFSET && !record.isDeletion()) {
            final long offset = history.offsetPeeked();
            if (offset != WireLimits.NO_OFFSET
                    && !connection.trySend(context.replayPublisher.offset(offset, hasWarned))) {
                return false;
            }
            offsetExpected = offset;
        }
        if (!connection.trySend(context.replayPublisher.record(record))) {
            return false;
        }
        offsetExpected = offsetExpected == WireLimits.NO_OFFSET || record.isDeletion()
                ? WireLimits.NO_OFFSET
                : offsetExpected + 1;
        history.pass(record);
        context.recordsSentNs = nowNs;
        return true;
    }

    private void onEnd(final long nowNs) {
        if (positionEnd < Long.MAX_VALUE) {
            verdict = history.hasSeenRecord() ? Verdict.FOUND : verdictIfEmpty;
            return;
        }
        throwIfFailed();
        if (request.isFollowing()) {
            parkedNs = nowNs;
            context.source.waiters().park(this, history.key());
        } else if (readPoint.isReached()) {
            // The index is no longer stuck.
            positionEnd = index.position();
        }
    }

    private void throwIfFailed() {
        if (index.failure() != null) {
            throw index.failure();
        }
    }
}
