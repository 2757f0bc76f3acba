package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.reader.BookmarkDescriptor;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.FetchResponse;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.fetch.FetchReply;
import io.fencegate.verification.simulator.fetch.FetchRequest;
import java.util.concurrent.TimeUnit;

/**
 * Reads one resource with the shipped {@link FetchCursor}, and writes what it delivers into the history. It moves to the
 * next gateway process when a fetch is refused or gets no response.
 *
 * <p>One thread.
 */
final class SimulatedReader {
    private static final int RESPONSE_COUNT_MAX = 12;

    /** A follower may stay away until others have written over the offsets that a loss of power has freed. */
    private static final int ABSENCE_PERCENT = 40;

    private static final long ABSENCE_MAX_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int BOOKMARK_PERCENT = 50;

    private final PayloadCrc crc = new PayloadCrc();
    private final ClientContext context;
    private final Actor client;
    private final String resource;
    private final long number;
    private final SeededRandom random;
    private FetchCursor.Snapshots snapshots;
    private FetchCursor.Origin origin = FetchCursor.Origin.INTERNAL;

    /** Null unless it is reading. */
    private FetchCursor cursor;

    /** Where a later cursor continues; null if the state is unusable. */
    private LogPosition applied;

    private boolean isFollowing;
    private FetchRequest inFlight;
    private long dueNs;
    private int member;

    SimulatedReader(
            final ClientContext context,
            final Actor client,
            final String resource,
            final long number,
            final SeededRandom random) {
        this.context = context;
        this.client = client;
        this.resource = resource;
        this.number = number;
        this.random = random;
    }

    /** Reads from an offset, which may be a special one, without a state. */
    void read(final long offset, final boolean isFollowing) {
        final boolean hasBookmark = random.once(BOOKMARK_PERCENT);
        snapshots = hasBookmark ? FetchCursor.Snapshots.DELIVER_REMAINING : FetchCursor.Snapshots.DELIVER;
        origin = hasBookmark ? FetchCursor.Origin.BOOKMARK : FetchCursor.Origin.OFFSET;
        restartAt(offset);
        resume(isFollowing);
    }

    /** Builds a state as a standby does, from where it is or else from the start. */
    void catchUp(final boolean isFollowing) {
        snapshots = FetchCursor.Snapshots.LOAD;
        if (applied == null) {
            restartAt(0);
        }
        resume(isFollowing);
    }

    boolean isReading() {
        return cursor != null;
    }

    /** Reports a take-over, if the state ends where the writer's open found the resource. */
    void takeOverAt(final ResourceTail tail, final long token) {
        if (applied != null && tail != null && isAt(tail)) {
            context.history().add(event(EventKind.TAKEN_OVER).token(token));
        }
    }

    private boolean isAt(final ResourceTail tail) {
        return applied.offset() == tail.offsetNext()
                && applied.generationLast() == tail.lastGeneration()
                && applied.positionLast() == tail.lastPosition();
    }

    void poll(final long nowNs) {
        if (cursor == null || nowNs < dueNs) {
            return;
        }
        if (inFlight != null) {
            reconnect();
            if (isFollowing && random.once(ABSENCE_PERCENT)) {
                dueNs = nowNs + random.between(0, ABSENCE_MAX_NS);
                return;
            }
        }
        fetchIfDue(nowNs);
    }

    private void fetchIfDue(final long nowNs) {
        if (cursor.wantsFetch()) {
            final Actor gateway = context.gateways().get(member);
            inFlight = FetchRequest.of(
                    context.network().stream(gateway, client), resource, cursor, 1 + random.below(RESPONSE_COUNT_MAX));
            context.network().stream(client, gateway).send(inFlight);
            cursor.onSent();
            dueNs = nowNs
                    + TimeUnit.MILLISECONDS.toNanos(inFlight.waitMs())
                    + context.times().attemptTimeoutNs();
        }
    }

    void onReply(final FetchReply reply, final long nowNs) {
        if (reply.request() != inFlight) {
            return;
        }
        inFlight = null;
        dueNs = nowNs;
        final FetchResponse response = reply.decode();
        if (cursor.tryReadAhead(response)) {
            fetchIfDue(nowNs);
        }
        if (!cursor.onResponse(response)) {
            reconnect();
            dueNs += member == 0 ? context.times().attemptTimeoutNs() : 0;
        }
        while (cursor.records().next()) {
            deliver(cursor.records());
        }
        if (cursor.isEnded()) {
            onEnded();
        }
    }

    private void restartAt(final long offset) {
        applied = LogPosition.at(offset);
        context.history().add(event(EventKind.READER_STARTED).offset(Math.max(offset, Event.NO_OFFSET)));
    }

    private void resume(final boolean follows) {
        isFollowing = follows;
        cursor = new FetchCursor(applied, isFollowing, snapshots, origin);
        inFlight = null;
        dueNs = 0;
    }

    private void reconnect() {
        if (applied.positionLast() != 0) {
            context.counters().count(FaultKind.READER_RECONNECTED);
        }
        inFlight = null;
        member = (member + 1) % context.gateways().size();
        if (origin == FetchCursor.Origin.BOOKMARK && cursor.isAccepted()) {
            // As a new process, which has nothing but the bookmark.
            final byte[] stored =
                    BookmarkDescriptor.encode(resource, cursor.markDelivered().toPosition());
            cursor = new FetchCursor(BookmarkDescriptor.decode(stored), isFollowing, snapshots, origin);
        } else {
            cursor.onConnectionLost();
        }
    }

    private void deliver(final RecordQueue record) {
        final boolean isLoaded = record.has(RecordQueue.LOAD);
        if (isLoaded && record.has(RecordFlags.CHUNK_FIRST)) {
            context.counters().count(FaultKind.READER_OVERTAKEN);
            restartAt(record.offset());
        }
        context.history()
                .add(event(EventKind.DELIVERED)
                        .offset(record.offset())
                        .token(record.token())
                        .sequence(record.sequence())
                        .crc(crc.compute(record.buffer(), record.payloadOffset(), record.payloadLength()))
                        .record(record.generation(), record.position()));
        final boolean isLoading = isLoaded && !record.has(RecordFlags.CHUNK_LAST);
        applied = isLoading ? LogPosition.at(FetchModes.OFFSET_FIRST) : record.positionAfter();
    }

    private void onEnded() {
        final FetchCursor ended = cursor;
        final Verdict failure = ended.failure();
        cursor = null;
        if (failure == null) {
            return;
        }
        applied = null;
        final EventBuilder refusal = event(EventKind.READER_REFUSED).word(failure);
        switch (failure) {
            case TRIMMED -> {
                context.counters().count(FaultKind.READER_TRIMMED);
                refusal.offset(ended.offsetFirst());
                if (snapshots == FetchCursor.Snapshots.LOAD) {
                    refusal.word(Words.NO_SNAPSHOT);
                }
            }
            case HISTORY_CHANGED -> context.counters().count(FaultKind.READER_HISTORY_CHANGED);
            case OFFSET_MISMATCH, UNSUPPORTED -> {
                // The reader has asked too early.
            }
            default ->
                throw new IllegalStateException(
                        "a reader has failed: resource=" + resource + " " + failure + " " + ended.failedCheck());
        }
        context.history().add(refusal);
    }

    private EventBuilder event(final EventKind kind) {
        return Event.at(context.scheduler().nowNs(), client.name(), kind)
                .op(number)
                .resource(resource);
    }
}
