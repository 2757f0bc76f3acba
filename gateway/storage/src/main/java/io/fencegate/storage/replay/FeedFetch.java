package io.fencegate.storage.replay;

import io.fencegate.codecs.FeedModes;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.FetchFeedDecoder;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.index.FeedScan;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.storage.session.Session;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One {@code FetchFeed}, from its arrival to its last response. Its records continue exactly at the reader's position in the
 * reader's history, or it is refused.
 *
 * <p>The replay agent's thread; reused for later fetches of any connection.
 */
final class FeedFetch extends PendingRead {
    /** A fetch that may wait collects records for this long, so that a feed at the end costs a writer few wake-ups. */
    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** It stops collecting at this many, which is about a burst of small ones. */
    private static final int LINGER_RECORDS = 4096;

    private final byte[] prefixBytes = new byte[WireLimits.NAME_LENGTH_MAX];
    private final UnsafeBuffer prefix = new UnsafeBuffer(0, 0);
    private final FetchFeedDecoder decoder = new FetchFeedDecoder();
    private final ReadContext context;
    private FetchSession session;
    private long position;
    private long fingerprint;
    private int countMax;
    private int partitionIndex;
    private int partitionCount;
    private boolean isContinued;
    private boolean isLinearizable;
    private long lingerEndNs;
    private int responsesLeft;
    private boolean isInBurst;

    private FeedFetch(final ReadContext context) {
        super(context.newReadPoint());
        this.context = context;
    }

    /** Returns null if the message is not a valid request. */
    static FeedFetch decode(
            final RequestHeader request, final FetchSession session, final ReadContext context, final long nowNs) {
        final FeedFetch fetch =
                context.freeFeedFetches.isEmpty() ? new FeedFetch(context) : context.freeFeedFetches.pop();
        if (!request.is(FetchFeedDecoder.TEMPLATE_ID, FetchFeedDecoder.BLOCK_LENGTH)
                || !request.tryNextName(fetch.prefixBytes, fetch.prefix)
                || !request.isAtEnd()
                || !isValid(fetch.decoder.wrap(
                        request.buffer(), request.blockOffset(), request.blockLength(), request.version()))) {
            fetch.release();
            return null;
        }
        fetch.start(session, nowNs);
        return fetch;
    }

    private static boolean isValid(final FetchFeedDecoder fetch) {
        return fetch.position() >= FeedModes.POSITION_FIRST
                && (fetch.countMax() | fetch.waitMs()) >= 0
                && (fetch.flags() & ~FeedModes.FLAGS) == 0;
    }

    private void start(final FetchSession owner, final long nowNs) {
        session = owner;
        correlationId = decoder.correlationId();
        position = decoder.position();
        fingerprint = decoder.fingerprint();
        countMax = decoder.countMax();
        partitionIndex = decoder.partitionIndex();
        partitionCount = decoder.partitionCount();
        isContinued = (decoder.flags() & FeedModes.CONTINUED) != 0;
        isLinearizable = (decoder.flags() & FeedModes.LINEARIZABLE) != 0 || position < 0;
        responsesLeft = (decoder.flags() & FeedModes.BURST) != 0 && countMax > 0 ? FeedModes.BURST_RESPONSES_MAX : 1;
        isInBurst = false;
        deadlineNs = nowNs + TimeUnit.MILLISECONDS.toNanos(decoder.waitMs());
        lingerEndNs = nowNs + LINGER_NS;
        if (decoder.waitMs() > 0) {
            owner.onLongPoll();
        }
        readPoint.require(isLinearizable ? ReadPoint.Freshness.ACKNOWLEDGED : ReadPoint.Freshness.LOCAL);
    }

    /** A feed leaves out no record, so it needs the right to read every name with its prefix, and all partitions. */
    @Override
    Verdict refusalFor(final Session reader) {
        if (!reader.permit().rights().allows(Right.READ, prefix, 0, prefix.capacity())) {
            return Verdict.NOT_ALLOWED;
        }
        return context.source.refusalAs(partitionIndex, partitionCount);
    }

    @Override
    Outcome respond(final long nowNs) {
        final JournalIndex index = context.source.index();
        final boolean mayWait = countMax > 0 && !isInBurst && nowNs - deadlineNs < 0;
        final long positionSpecial = position == FeedModes.POSITION_NEXT ? index.position() : index.positionStart();
        final long from = position < 0 ? positionSpecial : position;
        if (from < index.positionStart()) {
            return refuse(Verdict.TRIMMED);
        }
        if (from > index.position()) {
            return refuseChanged();
        }
        if (mayWait && nowNs - lingerEndNs < 0 && index.position() - from < LINGER_RECORDS) {
            return Outcome.DELAYED;
        }
        final FeedScan scan = context.feedScan();
        scan.start(from);
        try {
            return position > 0 && scan.fingerprint() != fingerprint ? refuseChanged() : read(scan, mayWait, nowNs);
        } finally {
            scan.suspend();
        }
    }

    private Outcome read(final FeedScan scan, final boolean mayWait, final long nowNs) {
        final FeedPublisher publisher = context.feedPublisher;
        final JournalIndex index = context.source.index();
        responseLength = publisher.response(correlationId, scan, prefix, countMax, isContinued, responsesLeft > 1);
        lengthRead = scan.lengthRead();
        if (publisher.hasEntries() || countMax == 0 || scan.position() < index.position()) {
            return Outcome.ENCODED;
        }
        if (index.failure() != null) {
            throw index.failure();
        }
        if (!mayWait) {
            return Outcome.ENCODED;
        }
        position = scan.position();
        fingerprint = scan.fingerprint();
        lingerEndNs = nowNs + LINGER_NS;
        if (session.tryPark(this, Waiters.ANY_RECORD)) {
            return Outcome.PARKED;
        }
        refusal = Verdict.OVERLOADED;
        return refuse(refusal);
    }

    /** The reader may have seen more than this gateway, which proves a loss only if this gateway is up to date. */
    private Outcome refuseChanged() {
        if (isLinearizable) {
            return refuse(Verdict.HISTORY_CHANGED);
        }
        isLinearizable = true;
        readPoint.require(ReadPoint.Freshness.ACKNOWLEDGED);
        return Outcome.DELAYED;
    }

    private Outcome refuse(final Verdict verdict) {
        responseLength = context.feedPublisher.refusal(correlationId, verdict);
        return Outcome.ENCODED;
    }

    /** The publisher and the scan still describe the response that was sent. */
    @Override
    boolean advance() {
        final FeedPublisher publisher = context.feedPublisher;
        if (publisher.hasMore()) {
            position = context.feedScan().position();
            fingerprint = context.feedScan().fingerprint();
            isContinued = publisher.isPartial();
            responsesLeft--;
            // The next response does not wait, so that a burst never parks.
            isInBurst = true;
        }
        return publisher.hasMore();
    }

    @Override
    DirectBuffer name() {
        return prefix;
    }

    @Override
    int encodeRefusal() {
        return context.feedPublisher.refusal(correlationId, refusal);
    }

    @Override
    void wake() {
        session.onWake(this);
    }

    @Override
    void release() {
        session = null;
        context.freeFeedFetches.push(this);
    }
}
