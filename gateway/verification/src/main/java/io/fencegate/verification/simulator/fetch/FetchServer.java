package io.fencegate.verification.simulator.fetch;

import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.FetchedEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.fetch.FetchQuery;
import io.fencegate.storage.fetch.FetchRules;
import io.fencegate.verification.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Serves the fetches of one simulated gateway process, by the shipped {@link FetchRules}. One thread. */
public final class FetchServer {
    private static final int KNOWS_GENERATIONS_PERCENT = 70;
    private static final int HAS_SUMMARY_PERCENT = 50;

    private final FetchRules rules = new FetchRules();
    private final List<Pending> pending = new ArrayList<>();
    private final SeededRandom random;

    /** Null while the process does not serve. */
    private FetchSource source;

    /** Null until the first fetch. */
    private SimulatedIndex index;

    /** A fetch without a response. */
    private static final class Pending {
        private final FetchQuery query = new FetchQuery();
        private final FetchRequest request;
        private final long deadlineNs;
        private long barrier;
        private boolean isConfirming;

        Pending(final FetchRequest request, final long nowNs) {
            this.request = request;
            deadlineNs = nowNs + TimeUnit.MILLISECONDS.toNanos(request.waitMs());
            query.reset(request.offset(), request.incarnation(), request.countMax(), request.waitMs() > 0)
                    .cursor(request.generationLast(), request.positionLast());
        }
    }

    /** Creates a server that refuses fetches. @param random of what its index knows */
    public FetchServer(final SeededRandom random) {
        this.random = random;
    }

    /** Begins to serve. @param journal of the process */
    public void serve(final FetchSource journal) {
        source = journal;
    }

    /** Stops serving, and drops the pending fetches. */
    public void stop() {
        pending.clear();
        source = null;
        if (index != null) {
            index.close();
            index = null;
        }
    }

    /** Takes a fetch. @param request that has arrived @param nowNs the process's clock */
    public void onRequest(final FetchRequest request, final long nowNs) {
        if (source == null) {
            refuse(request, Verdict.RECOVERING);
            return;
        }
        final Pending fetch = new Pending(request, nowNs);
        if ((request.flags() & FetchModes.LINEARIZABLE) != 0) {
            requestBarrier(fetch);
        }
        pending.add(fetch);
    }

    /** Responds to the fetches that can be decided. @param nowNs the process's clock */
    public void doWork(final long nowNs) {
        if (pending.isEmpty()) {
            return;
        }
        if (index == null) {
            index = new SimulatedIndex(random.once(KNOWS_GENERATIONS_PERCENT), random.once(HAS_SUMMARY_PERCENT));
        }
        index.catchUp(source);
        pending.removeIf(fetch -> tryRespond(fetch, nowNs));
    }

    private void requestBarrier(final Pending fetch) {
        fetch.barrier = source.requestBarrier();
        fetch.isConfirming = true;
    }

    private boolean tryRespond(final Pending fetch, final long nowNs) {
        if (source.barrierPassed() < fetch.barrier) {
            return false;
        }
        if (!index.isNumbered()) {
            refuse(fetch.request, Verdict.UNSUPPORTED);
            return true;
        }
        if (fetch.isConfirming) {
            fetch.query.confirm();
        }
        if (nowNs >= fetch.deadlineNs) {
            fetch.query.expire();
        }
        index.select(fetch.request.resource());
        final FetchRules.Step step = rules.decide(fetch.query, index);
        if (step == FetchRules.Step.CONFIRM) {
            requestBarrier(fetch);
        } else if (step == FetchRules.Step.RESPOND) {
            respond(fetch.request);
        }
        return step == FetchRules.Step.RESPOND;
    }

    private void respond(final FetchRequest request) {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        final boolean hasHeader =
                rules.verdict() == Verdict.TRIMMED && request.positionLast() == 0 && index.isStored(request.offset());
        final int count = hasHeader ? 1 : Math.min(rules.count(), request.responseCountMax());
        encoder(message, rules.verdict())
                .journalId(source.journalId())
                .generation(source.generation())
                .incarnation(index.incarnation())
                .offsetFirst(index.offsetFirst())
                .offsetNext(index.offsetNext())
                .recordOffset(rules.offset())
                .count(count);
        final boolean hasChunks = (request.flags() & FetchModes.WITHOUT_CHUNK_PAYLOADS) == 0;
        int end = WireLimits.FETCHED_FIXED_LENGTH;
        for (int i = 0; i < count; i++) {
            final SimulatedIndex.Stored record = index.record(hasHeader ? request.offset() : rules.offset() + i);
            end = record.encode(message, end, !hasHeader && (hasChunks || record.flags() == RecordFlags.NONE));
        }
        send(request, message, end);
    }

    private static void refuse(final FetchRequest request, final Verdict verdict) {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        encoder(message, verdict);
        send(request, message, WireLimits.FETCHED_FIXED_LENGTH);
    }

    private static FetchedEncoder encoder(final ExpandableArrayBuffer message, final Verdict verdict) {
        return new FetchedEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .verdict((short) verdict.code());
    }

    private static void send(final FetchRequest request, final ExpandableArrayBuffer message, final int end) {
        final int list = WireLimits.FETCHED_FIXED_LENGTH;
        message.putInt(list - Integer.BYTES, end - list, FetchedEncoder.BYTE_ORDER);
        request.replies().send(new FetchReply(request, new UnsafeBuffer(message, 0, end)));
    }
}
