package io.fencegate.storage.replay;

import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.FetchDecoder;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.fetch.FetchQuery;
import io.fencegate.storage.fetch.FetchRules;
import io.fencegate.storage.session.Session;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One {@code Fetch}, from its arrival to its response.
 *
 * <p>The replay agent's thread; reused for later fetches of any connection.
 */
final class Fetch extends PendingRead {
    private final byte[] nameBytes = new byte[WireLimits.NAME_LENGTH_MAX];
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final FetchQuery query = new FetchQuery();
    private final ReadContext context;
    private FetchSession session;
    private int lengthMax;
    private boolean omitsChunks;
    private boolean isConfirming;

    private Fetch(final ReadContext context) {
        super(context.newReadPoint());
        this.context = context;
    }

    /** Returns null if the message is not a valid request. */
    static Fetch decode(
            final RequestHeader request,
            final FetchDecoder decoder,
            final FetchSession session,
            final ReadContext context,
            final long nowNs) {
        final Fetch fetch = context.freeFetches.isEmpty() ? new Fetch(context) : context.freeFetches.pop();
        if (!request.is(FetchDecoder.TEMPLATE_ID, FetchDecoder.BLOCK_LENGTH)
                || !request.tryNextName(fetch.nameBytes, fetch.name)
                || !request.isAtEnd()
                || !ResourceName.isValid(fetch.name, 0, fetch.name.capacity())
                || !isValid(decoder.wrap(
                        request.buffer(), request.blockOffset(), request.blockLength(), request.version()))) {
            fetch.release();
            return null;
        }
        fetch.start(decoder, session, nowNs);
        return fetch;
    }

    private static boolean isValid(final FetchDecoder fetch) {
        return fetch.recordOffset() >= FetchModes.OFFSET_FIRST
                && (fetch.incarnation() | fetch.generationLast() | fetch.positionLast()) >= 0
                && (fetch.lengthMax() | fetch.countMax() | fetch.waitMs()) >= 0
                && (fetch.flags() & ~FetchModes.FLAGS) == 0;
    }

    private void start(final FetchDecoder fetch, final FetchSession owner, final long nowNs) {
        session = owner;
        correlationId = fetch.correlationId();
        query.reset(fetch.recordOffset(), fetch.incarnation(), fetch.countMax(), fetch.waitMs() > 0)
                .cursor(fetch.generationLast(), fetch.positionLast());
        if (fetch.waitMs() > 0) {
            owner.onLongPoll();
        }
        lengthMax = fetch.lengthMax();
        omitsChunks = (fetch.flags() & FetchModes.WITHOUT_CHUNK_PAYLOADS) != 0;
        deadlineNs = nowNs + TimeUnit.MILLISECONDS.toNanos(fetch.waitMs());
        isConfirming = (fetch.flags() & FetchModes.LINEARIZABLE) != 0;
        readPoint.require(isConfirming ? ReadPoint.Freshness.ACKNOWLEDGED : ReadPoint.Freshness.LOCAL);
    }

    @Override
    Verdict refusalFor(final Session reader) {
        return context.source.refusalOf(reader, name);
    }

    @Override
    Outcome respond(final long nowNs) {
        if (isConfirming) {
            isConfirming = false;
            query.confirm();
        }
        if (nowNs - deadlineNs >= 0) {
            query.expire();
        }
        final FetchPublisher publisher = context.fetchPublisher;
        final FetchRules.Step step = publisher.decide(name, query);
        if (step == FetchRules.Step.CONFIRM) {
            isConfirming = true;
            readPoint.require(ReadPoint.Freshness.ACKNOWLEDGED);
            return Outcome.DELAYED;
        }
        if (step == FetchRules.Step.PARK) {
            return park(publisher.key());
        }
        responseLength = publisher.response(correlationId, lengthMax, omitsChunks);
        lengthRead = publisher.lengthRead();
        if (publisher.hasRecords()) {
            context.recordsSentNs = nowNs;
        }
        return Outcome.ENCODED;
    }

    private Outcome park(final int key) {
        if (context.source.index().failure() != null) {
            throw context.source.index().failure();
        }
        if (session.tryPark(this, key)) {
            return Outcome.PARKED;
        }
        refusal = Verdict.OVERLOADED;
        responseLength = encodeRefusal();
        return Outcome.ENCODED;
    }

    @Override
    DirectBuffer name() {
        return name;
    }

    @Override
    int encodeRefusal() {
        return context.fetchPublisher.refusal(correlationId, refusal);
    }

    @Override
    void wake() {
        session.onWake(this);
    }

    @Override
    void release() {
        session = null;
        context.freeFetches.push(this);
    }
}
