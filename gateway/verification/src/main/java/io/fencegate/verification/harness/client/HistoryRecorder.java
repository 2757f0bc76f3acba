package io.fencegate.verification.harness.client;

import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Fault;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.HistoryHeader;
import io.fencegate.verification.history.JournalEvents;
import io.fencegate.verification.history.Transport;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;

/** Collects the calls of several clients as the events of one history. Thread-safe. */
public final class HistoryRecorder {
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final AtomicLong ops = new AtomicLong();
    private final Progress progress = new Progress();
    private final long startNs = System.nanoTime();

    /** A recorded call that has not ended. */
    public record Call(Event event, long calledNs) {}

    /** Returns a history with the calls in the order of time, followed by the events of a journal. */
    public static History history(final List<Event> calls, final List<Event> journal, final Durability durability) {
        final History history = new History(new HistoryHeader(durability, true, Transport.STREAM));
        // Of events at the same instant, calls come first, so that no order is claimed between them.
        calls.stream()
                .sorted(Comparator.comparingLong(Event::atNs)
                        .thenComparing(event -> !event.kind().isCall()))
                .forEach(history::add);
        final long endNs = calls.stream().mapToLong(Event::atNs).max().orElse(0);
        journal.forEach(event -> history.add(event.as(endNs, event.kind())));
        return history;
    }

    /** Returns the checksum that a journal has for a payload. */
    public static int crcOf(final byte[] payload) {
        return new PayloadCrc().compute(new UnsafeBuffer(payload), 0, payload.length);
    }

    /** Returns the events so far. */
    public List<Event> events() {
        return List.copyOf(events);
    }

    /** Returns the tracker of acknowledgements. */
    public Progress progress() {
        return progress;
    }

    /** Begins an event that happened at a time of {@link System#nanoTime()}. */
    public EventBuilder event(final long atNs, final String actor, final EventKind kind) {
        return Event.at(atNs - startNs, actor, kind);
    }

    /** Records a call under a new operation number. */
    public Call call(final EventBuilder called) {
        final Event event = called.op(ops.incrementAndGet()).build();
        events.add(event);
        return new Call(event, startNs + event.atNs());
    }

    /** Begins the event that ends a call now. */
    public EventBuilder end(final Call call, final EventKind kind) {
        final Event called = call.event();
        return event(System.nanoTime(), called.actor(), kind)
                .op(called.op())
                .resource(called.resource())
                .clientId(called.clientId());
    }

    /** Records an event. */
    public void add(final EventBuilder event) {
        events.add(event.build());
    }

    /** Records a fault. The checkers excuse a loss only after one that is named like a {@link Fault}. */
    public void fault(final String name) {
        add(event(System.nanoTime(), JournalEvents.GATEWAY, EventKind.FAULT).word(name));
    }
}
