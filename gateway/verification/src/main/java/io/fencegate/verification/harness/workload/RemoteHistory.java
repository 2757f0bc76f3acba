package io.fencegate.verification.harness.workload;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Verdict;
import io.fencegate.harness.Replies;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records the calls of clients that learn no positions, each when it has ended. They name a record by its offset or its
 * payload, and the final journal translates that for the checkers. Thread-safe.
 */
public final class RemoteHistory {
    private final Queue<EventBuilder> events = new ConcurrentLinkedQueue<>();
    private final Set<Long> tokens = ConcurrentHashMap.newKeySet();
    private final Set<String> withUnknownGrants = ConcurrentHashMap.newKeySet();
    private final AtomicLong ops = new AtomicLong();
    private final HistoryRecorder recorder;

    /**
     * A remote client, which is also one reader.
     *
     * @param actor its name
     * @param resource the only resource that it uses
     */
    public record Client(String actor, String resource) {}

    /** Identifies a write in its call and in the journal. */
    private record Write(String resource, long token, long sequence, int crc) {
        Write(final Event event) {
            this(event.resource(), event.token(), event.sequence(), event.crc());
        }
    }

    /** Creates an empty history with the time of the Java clients' recorder. */
    public RemoteHistory(final HistoryRecorder recorder) {
        this.recorder = recorder;
    }

    /** A client's reader starts at offset 0. */
    void onStarted(final Client client) {
        add(client, System.nanoTime(), EventKind.READER_STARTED, 0).offset(0);
    }

    /** Each acquire counts as another owner, so that two with the same token violate S1 whatever their tickets say. */
    void onAcquired(final Client client, final long calledNs, final Replies.Lock lock) {
        final long endedNs = System.nanoTime();
        final long op = ops.incrementAndGet();
        tokens.add(lock.token());
        withUnknownGrants.add(client.resource());
        add(client, calledNs, EventKind.ACQUIRE_CALLED, op).clientId(op);
        add(client, endedNs, EventKind.ACQUIRE_ENDED, op)
                .word(LeaseVerdict.GRANTED)
                .token(lock.token());
        add(client, calledNs, EventKind.OPEN_CALLED, op)
                .token(lock.token())
                .clientId(Ticket.parse(lock.ticket()).clientId());
        add(client, endedNs, EventKind.OPEN_ENDED, op).word(Verdict.OPENED).offset(lock.nextOffset() - 1);
    }

    /** Returns false if an acquire whose reply was lost may have raised a fence that no client knows of. */
    boolean hasKnownGrants(final String resource) {
        return !withUnknownGrants.contains(resource);
    }

    /**
     * Records a write whose sequence its caller does not learn. No other write of the resource may have its payload.
     *
     * @param token the one under which it was acknowledged, or 0 if it is in doubt
     */
    public void onWritten(final Client client, final long calledNs, final long token, final byte[] payload) {
        final long op = ops.incrementAndGet();
        withUnknownGrants.add(client.resource());
        add(client, calledNs, EventKind.WRITE_CALLED, op).token(token).crc(HistoryRecorder.crcOf(payload));
        add(client, System.nanoTime(), EventKind.WRITE_ENDED, op)
                .word(token == 0 ? Words.IN_DOUBT : Verdict.ACCEPTED.name());
    }

    void onTrimmed(final Client client, final long token, final long before) {
        add(client, System.nanoTime(), EventKind.TRIM_ACKNOWLEDGED, 0)
                .token(token)
                .offset(before);
    }

    void onStateBuilt(final Client client, final long token, final int digest) {
        add(client, System.nanoTime(), EventKind.STATE_BUILT, 0).token(token).crc(digest);
    }

    /** Returns whether a remote client has got a token. */
    boolean isRemote(final long token) {
        return tokens.contains(token);
    }

    /**
     * An append and its repeats are one call. The holder's own count of its records gives their sequences.
     *
     * @param offset the one that it asked for
     * @param outcome a verdict, or {@code IN_DOUBT}
     * @param replied the offset in the reply, or {@link Event#NO_OFFSET}
     */
    void onAppended(
            final Client client,
            final long calledNs,
            final Replies.Lock lock,
            final long offset,
            final List<byte[]> batch,
            final String outcome,
            final long replied) {
        final long endedNs = System.nanoTime();
        final long first = ops.getAndAdd(batch.size()) + 1;
        for (int i = 0; i < batch.size(); i++) {
            add(client, calledNs, EventKind.WRITE_CALLED, first + i)
                    .token(lock.token())
                    .sequence(offset - lock.nextOffset() + 1 + i)
                    .crc(HistoryRecorder.crcOf(batch.get(i)))
                    .offset(offset + i)
                    .batch(i, batch.size());
            add(client, endedNs, EventKind.WRITE_ENDED, first + i)
                    .word(outcome)
                    .offset(replied == Event.NO_OFFSET ? replied : replied + i);
        }
    }

    /** The last record was read, or null. */
    void onLast(final Client client, final long calledNs, final Replies.Entry last) {
        final long op = ops.incrementAndGet();
        add(client, calledNs, EventKind.READ_CALLED, op);
        final EventBuilder end = add(client, System.nanoTime(), EventKind.READ_ENDED, op);
        if (last == null) {
            end.word(Verdict.NO_RECORD);
        } else {
            describe(end.word(Verdict.FOUND), last);
        }
    }

    void onRead(final Client client, final List<Replies.Entry> records) {
        final long nowNs = System.nanoTime();
        records.forEach(record -> describe(add(client, nowNs, EventKind.DELIVERED, 0), record));
    }

    void onTakenOver(final Client client, final long token) {
        add(client, System.nanoTime(), EventKind.TAKEN_OVER, 0).token(token);
    }

    /** Returns the whole history, once the clients have stopped: these calls, the recorder's, and the final journal. */
    History merge(final List<Event> journal) {
        final Map<String, List<Event>> logs = new HashMap<>();
        final Map<Write, Event> byPayload = new HashMap<>();
        for (final Event record : journal) {
            if (record.kind() == EventKind.JOURNALED_WRITE) {
                logs.computeIfAbsent(record.resource(), name -> new ArrayList<>())
                        .add(record);
                byPayload.putIfAbsent(new Write(record.resource(), 0, 0, record.crc()), record);
            }
        }
        final List<Event> calls = new ArrayList<>(recorder.events());
        events.forEach(event -> calls.add(locate(identify(event, byPayload), logs)));
        final List<Event> all = appended(calls, journal);
        all.addAll(calls);
        return HistoryRecorder.history(all, journal, Durability.DISK);
    }

    /** A write that is not stored keeps sequence 0, which the checkers report if it was acknowledged. */
    private static EventBuilder identify(final EventBuilder builder, final Map<Write, Event> byPayload) {
        final Event call = builder.build();
        final Event record = byPayload.get(new Write(call.resource(), 0, call.sequence(), call.crc()));
        if (call.kind() != EventKind.WRITE_CALLED || record == null) {
            return builder;
        }
        return builder.sequence(record.sequence()).token(call.token() == 0 ? record.token() : call.token());
    }

    /**
     * Dates each record to the earliest time at which it can have been appended: after its call, and after the record
     * before it. With all records at the start, the check of each take-over would walk back through all later ones.
     */
    private static List<Event> appended(final List<Event> calls, final List<Event> journal) {
        final Map<Write, Long> calledNs = new HashMap<>();
        for (final Event call : calls) {
            if (call.kind() == EventKind.WRITE_CALLED) {
                calledNs.merge(new Write(call), call.atNs(), Math::min);
            }
        }
        final List<Event> appended = new ArrayList<>();
        long atNs = 0;
        for (final Event record : journal) {
            if (record.kind() == EventKind.JOURNALED_WRITE) {
                atNs = Math.max(atNs, calledNs.getOrDefault(new Write(record), 0L));
                appended.add(record.as(atNs, EventKind.APPENDED));
            }
        }
        return appended;
    }

    /** A reply that names an offset without a record keeps position 0, which the checkers report. */
    private static Event locate(final EventBuilder builder, final Map<String, List<Event>> logs) {
        final Event event = builder.build();
        final List<Event> log = logs.getOrDefault(event.resource(), List.of());
        final boolean isRead = event.kind() == EventKind.READ_ENDED || event.kind() == EventKind.DELIVERED;
        if (!(isRead || event.kind().isEnd()) || event.offset() < 0 || event.offset() >= log.size()) {
            return event;
        }
        final Event record = log.get((int) event.offset());
        return builder.record(record.generation(), record.position())
                .sequence(isRead ? record.sequence() : 0)
                .build();
    }

    private EventBuilder add(final Client client, final long atNs, final EventKind kind, final long op) {
        final EventBuilder event = recorder.event(atNs, client.actor, kind)
                .resource(client.resource)
                .op(op);
        events.add(event);
        return event;
    }

    private static void describe(final EventBuilder event, final Replies.Entry record) {
        event.offset(record.offset()).token(record.token()).crc(HistoryRecorder.crcOf(record.payload()));
    }
}
