package io.fencegate.storage.replay;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.ListResourcesDecoder;
import io.fencegate.core.access.DataRights;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.Session;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** One {@code ListResources}, from its arrival to its response. The replay agent's thread. */
final class ListRequest extends PendingRead {
    private final UnsafeBuffer prefix = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer after = new UnsafeBuffer(0, 0);
    private final ListPublisher publisher;
    private final ReplaySource source;
    private final DataRights allowed;
    private int countMax;
    private int partitionIndex;
    private int partitionCount;

    private ListRequest(final ReadContext context, final DataRights allowed) {
        super(context.newReadPoint());
        publisher = context.listPublisher;
        source = context.source;
        this.allowed = allowed;
    }

    /** Returns null if the message is not a valid request. {@code allowed} are the session's rights. */
    static ListRequest decode(final RequestHeader request, final DataRights allowed, final ReadContext context) {
        final ListRequest list = new ListRequest(context, allowed);
        if (!request.is(ListResourcesDecoder.TEMPLATE_ID, ListResourcesDecoder.BLOCK_LENGTH)
                || !request.tryNextName(new byte[WireLimits.NAME_LENGTH_MAX], list.prefix)
                || !request.tryNextName(new byte[WireLimits.NAME_LENGTH_MAX], list.after)
                || !request.isAtEnd()) {
            return null;
        }
        final ListResourcesDecoder decoder = new ListResourcesDecoder()
                .wrap(request.buffer(), request.blockOffset(), request.blockLength(), request.version());
        list.correlationId = decoder.correlationId();
        list.countMax = decoder.countMax();
        list.partitionIndex = decoder.partitionIndex();
        list.partitionCount = decoder.partitionCount();
        // An entry has its fence, and an open is acknowledged before its record in the journal is durable.
        list.readPoint.require(ReadPoint.Freshness.ACCEPTED);
        return list.countMax < 0 ? null : list;
    }

    /** Refuses a list whose result would pass for a complete one although it is not. */
    @Override
    Verdict refusalFor(final Session reader) {
        final DirectBuffer first = allowed.readableFrom(prefix);
        if (first == null || !publisher.startsWith(first, prefix)) {
            return Verdict.NOT_ALLOWED;
        }
        return source.refusalAs(partitionIndex, partitionCount);
    }

    @Override
    Outcome respond(final long nowNs) {
        responseLength = publisher.page(correlationId, prefix, allowed, after, countMax);
        // A page reads a record for each entry, and may take as long as all other readers should wait.
        lengthRead = Integer.MAX_VALUE;
        return Outcome.ENCODED;
    }

    @Override
    DirectBuffer name() {
        return prefix;
    }

    @Override
    int encodeRefusal() {
        return publisher.refusal(correlationId, refusal);
    }

    @Override
    void wake() {
        throw new IllegalStateException("a list does not wait for records");
    }

    @Override
    void release() {
        // Lists are not reused.
    }
}
