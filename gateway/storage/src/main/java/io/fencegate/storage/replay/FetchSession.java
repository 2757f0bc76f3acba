package io.fencegate.storage.replay;

import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.wire.FetchDecoder;
import io.fencegate.codecs.wire.FetchFeedDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.RequestRefusedEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.storage.replay.PendingRead.Outcome;
import io.fencegate.storage.session.SessionEnd;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import org.agrona.collections.ArrayListUtil;

/**
 * A connection that is used for any number of fetches and lists. They get their responses in any order. A request is
 * either ready, and tried in turn, or a parked fetch, which costs nothing until its record or its deadline comes.
 *
 * <p>The replay agent's thread; does not allocate per fetch after warm-up.
 */
final class FetchSession implements ReaderProtocol {
    /** The most fetches of one connection that wait for records. */
    static final int PARKED_MAX = ReadContext.PARKED_MAX / 4;

    /** With this many requests ready, no more are read. */
    private static final int READY_MAX = 256;

    private static final int RESPONSES_PER_CYCLE = 64;

    /** Once its responses have read this many bytes in a duty cycle, the other connections are served. */
    private static final int READ_LENGTH_PER_CYCLE = 256 << 10;

    /** A feed's burst may read this much. It is more than a step of the indexer, or the feed could not catch up. */
    private static final int BURST_LENGTH_PER_CYCLE = 1 << 20;

    /** The least time between two searches for expired fetches. */
    private static final long EXPIRY_INTERVAL_NS = 10_000_000L;

    private static final int NO_TEMPLATE = -1;

    private final ArrayDeque<PendingRead> ready = new ArrayDeque<>();
    private final ArrayList<PendingRead> parked = new ArrayList<>();
    private final FetchDecoder decoder = new FetchDecoder();
    private final ReaderConnection connection;
    private final ReadContext context;
    private final ReplaySource source;
    private final Quota quota;
    private final boolean isAdmitted;

    /** No parked fetch expires earlier. */
    private long expiryNs;

    /** Of the invalid request with which the connection ends. */
    private int malformedTemplate = NO_TEMPLATE;

    private boolean isLeaving;
    private int retries;

    FetchSession(final ReaderConnection connection, final ReadContext context) {
        this.connection = connection;
        this.context = context;
        source = context.source;
        quota = connection.session().isRelayed() ? context.relayedFetchConnections : context.fetchConnections;
        isAdmitted = quota.tryTake();
    }

    /** Returns whether a connection whose first request has a template is one for fetches. */
    static boolean serves(final int templateId) {
        return templateId == WireTemplates.FETCH
                || templateId == FetchFeedDecoder.TEMPLATE_ID
                || templateId == WireTemplates.LIST_RESOURCES;
    }

    @Override
    public void onRequest(final RequestHeader request, final long nowNs) {
        if (malformedTemplate != NO_TEMPLATE) {
            return;
        }
        final PendingRead read = switch (request.templateId()) {
            case WireTemplates.LIST_RESOURCES ->
                ListRequest.decode(request, connection.session().permit().rights(), context);
            case FetchFeedDecoder.TEMPLATE_ID -> FeedFetch.decode(request, this, context, nowNs);
            default -> Fetch.decode(request, decoder, this, context, nowNs);
        };
        if (read == null) {
            malformedTemplate = request.templateId();
            return;
        }
        read.refusal = isAdmitted ? read.refusalFor(connection.session()) : Verdict.OVERLOADED;
        if (read.refusal == Verdict.NOT_ALLOWED) {
            context.counters.onReadNotAllowed(
                    connection.session().permit().principal(),
                    read.name(),
                    0,
                    read.name().capacity());
        }
        ready.add(read);
    }

    @Override
    public boolean hasRoom() {
        return ready.size() < READY_MAX && !isLeaving;
    }

    @Override
    public int doWork(final long nowNs) {
        if (isLeaving) {
            return 0;
        }
        if (!parked.isEmpty() && (nowNs - expiryNs >= 0 || !source.isServing())) {
            expire(nowNs);
        }
        retries = 0;
        int work = 0;
        long lengthRead = 0;
        int left = Math.min(ready.size(), RESPONSES_PER_CYCLE);
        for (long lengthMax = READ_LENGTH_PER_CYCLE;
                left > 0 && lengthRead < lengthMax && connection.hasRoom();
                left--) {
            final PendingRead read = ready.remove();
            read.lengthRead = 0;
            final Outcome outcome = tryRespond(read, nowNs);
            lengthRead += read.lengthRead;
            if (outcome == Outcome.PARKED) {
                work++;
            } else if (outcome == Outcome.ENCODED && connection.trySend(read.responseLength)) {
                if (read.refusal == null && read.advance()) {
                    ready.add(read);
                    lengthMax = BURST_LENGTH_PER_CYCLE;
                    left++;
                } else {
                    onSent(read);
                }
                work++;
            } else {
                ready.add(read);
            }
        }
        return work + retries + leaveIfDue();
    }

    private Outcome tryRespond(final PendingRead read, final long nowNs) {
        if (read.refusal == null && !source.isServing()) {
            read.refusal = Verdict.RECOVERING;
        }
        try {
            if (read.refusal == null) {
                if (!read.readPoint.isReached()) {
                    return awaitIndex(read);
                }
                if (source.isNumbered()) {
                    return read.respond(nowNs);
                }
                read.refusal = Verdict.UNSUPPORTED;
            }
        } catch (final IndexPendingException later) {
            retries++;
        } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException unreadable) {
            read.refusal = source.verdictOf(unreadable);
            retries++;
        }
        if (read.refusal == null) {
            return Outcome.DELAYED;
        }
        read.responseLength = read.encodeRefusal();
        return Outcome.ENCODED;
    }

    private static Outcome awaitIndex(final PendingRead read) {
        final RuntimeException failure = read.readPoint.failure();
        if (failure != null) {
            throw failure;
        }
        return Outcome.DELAYED;
    }

    private void onSent(final PendingRead read) {
        // A gateway that is being upgraded has no fault.
        if (read.refusal != null && read.refusal != Verdict.UNSUPPORTED) {
            context.counters.countReplayRefused(read.refusal);
        }
        read.release();
    }

    /** Ends the connection after an invalid request, or one above the limit, once the earlier ones have responses. */
    private int leaveIfDue() {
        if (!ready.isEmpty() || isAdmitted && malformedTemplate == NO_TEMPLATE) {
            return 0;
        }
        if (malformedTemplate != NO_TEMPLATE) {
            final int length = new RequestRefusedEncoder()
                    .wrapAndApplyHeader(context.message, 0, new MessageHeaderEncoder())
                    .correlationId(0)
                    .templateId(malformedTemplate)
                    .verdict((short) Verdict.MALFORMED.code())
                    .encodedLength();
            if (!connection.trySend(length)) {
                return 0;
            }
            context.counters.countReplayRefused(Verdict.MALFORMED);
        }
        isLeaving = true;
        connection.session().leave(SessionEnd.REPLAYED);
        return 1;
    }

    /** Makes a fetch wait for a change with a key. Returns false if too many do. */
    boolean tryPark(final PendingRead fetch, final int key) {
        if (parked.size() == PARKED_MAX || !context.parkedFetches.tryTake()) {
            return false;
        }
        if (parked.isEmpty() || fetch.deadlineNs - expiryNs < 0) {
            expiryNs = fetch.deadlineNs;
        }
        fetch.parkedIndex = parked.size();
        parked.add(fetch);
        source.waiters().park(fetch, key);
        return true;
    }

    void onLongPoll() {
        connection.onLongPoll();
    }

    void onWake(final PendingRead fetch) {
        unpark(fetch);
        ready.add(fetch);
        connection.activate();
    }

    private void unpark(final PendingRead fetch) {
        source.waiters().remove(fetch);
        context.parkedFetches.release();
        parked.getLast().parkedIndex = fetch.parkedIndex;
        ArrayListUtil.fastUnorderedRemove(parked, fetch.parkedIndex);
    }

    private void expire(final long nowNs) {
        final boolean isServing = source.isServing();
        long waitNs = Long.MAX_VALUE / 2;
        for (int i = parked.size() - 1; i >= 0; i--) {
            final PendingRead fetch = parked.get(i);
            if (nowNs - fetch.deadlineNs >= 0 || !isServing) {
                onWake(fetch);
            } else {
                waitNs = Math.min(waitNs, fetch.deadlineNs - nowNs);
            }
        }
        expiryNs = nowNs + Math.max(waitNs, EXPIRY_INTERVAL_NS);
    }

    @Override
    public boolean isBusy() {
        return !ready.isEmpty();
    }

    @Override
    public void close() {
        while (!parked.isEmpty()) {
            final PendingRead fetch = parked.getLast();
            unpark(fetch);
            fetch.release();
        }
        ready.forEach(PendingRead::release);
        ready.clear();
        if (isAdmitted) {
            quota.release();
        }
    }
}
