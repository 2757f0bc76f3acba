package io.fencegate.verification.harness.workload;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Verdict;
import io.fencegate.harness.Replies;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.HistoryHeader;
import io.fencegate.verification.history.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records the calls of remote clients, and the appends of a {@link LedgerHolder}, each when it has ended. A reply names a record by its offset, and the checkers by
 * its position, so the final journal translates one into the other. Thread-safe.
 */
public final class RemoteHistory {
    private final Queue<EventBuilder> events = new ConcurrentLinkedQueue<>();
    private final Set<Long> tokens = ConcurrentHashMap.newKeySet();
    private final AtomicLong ops = new AtomicLong();
    private final HistoryRecorder clock;

    /**
     * A remote client, which is also one reader.
     *
     * @param actor its name
     * @param resource the only resource that it uses
     */
    public record Client(String actor, String resource) {}

    /** Identifies a write in its call and in the journal. */
    record Write(String resource, long token, long sequence, int crc) {
        Write(final Event event) {
            this(event.resource(), event.token(), event.sequence(), event.crc());
        }
    }

    /** Creates an empty history with the time of the Java clients' recorder. */
    public RemoteHistory(final HistoryRecorder clock) {
        this.clock = clock;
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
        add(client, calledNs, EventKind.ACQUIRE_CALLED, op).clientId(op);
        add(client, endedNs, EventKind.ACQUIRE_ENDED, op)
                .word(LeaseVerdict.GRANTED)
                .token(lock.token());
        add(client, calledNs, EventKind.OPEN_CALLED, op)
                .token(lock.token())
                .clientId(Ticket.parse(lock.ticket()).clientId());
        add(client, endedNs, EventKind.OPEN_ENDED, op).word(Verdict.OPENED).offset(lock.nextOffset() - 1);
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
                    .crc(crcOf(batch.get(i)))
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

    /**
     * Returns the whole history, once the clients have stopped.
     *
     * @param others the events of the Java clients
     * @param journal the events of the final journal
     */
    public History merge(final List<Event> others, final List<Event> journal) {
        final Map<String, List<Event>> logs = new HashMap<>();
        for (final Event record : journal) {
            if (record.kind() == EventKind.JOURNALED_WRITE) {
                logs.computeIfAbsent(record.resource(), name -> new ArrayList<>())
                        .add(record);
            }
        }
        final List<Event> calls = new ArrayList<>(others);
        events.forEach(event -> calls.add(locate(event, logs)));
        final List<Event> all = appended(calls, journal);
        all.addAll(calls);
        // Not sealed, which leaves out S6: an acquire whose reply was lost may raise a fence that nobody knows of.
        final History history = new History(new HistoryHeader(Durability.PROCESS, false, Transport.STREAM));
        HistoryRecorder.history(all, Durability.PROCESS, null, name -> true)
                .events()
                .forEach(history::add);
        final long endNs = all.stream().mapToLong(Event::atNs).max().orElse(0);
        journal.forEach(event -> history.add(copy(event, endNs, event.kind())));
        return history;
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
                appended.add(copy(record, atNs, EventKind.APPENDED));
            }
        }
        return appended;
    }

    /** Returns the writes that were sent, whatever their outcome. */
    Set<Write> sent() {
        return events.stream()
                .map(EventBuilder::build)
                .filter(event -> event.kind() == EventKind.WRITE_CALLED)
                .map(Write::new)
                .collect(Collectors.toSet());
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

    private static Event copy(final Event record, final long atNs, final EventKind kind) {
        return Event.at(atNs, record.actor(), kind)
                .resource(record.resource())
                .clientId(record.clientId())
                .token(record.token())
                .sequence(record.sequence())
                .crc(record.crc())
                .record(record.generation(), record.position())
                .build();
    }

    private EventBuilder add(final Client client, final long atNs, final EventKind kind, final long op) {
        final EventBuilder event =
                clock.event(atNs, client.actor, kind).resource(client.resource).op(op);
        events.add(event);
        return event;
    }

    private static void describe(final EventBuilder event, final Replies.Entry record) {
        event.offset(record.offset()).token(record.token()).crc(crcOf(record.payload()));
    }

    static int crcOf(final byte[] payload) {
        return new PayloadCrc().compute(new UnsafeBuffer(payload), 0, payload.length);
    }
}
