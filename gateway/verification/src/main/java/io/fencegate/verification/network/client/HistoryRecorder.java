package io.fencegate.verification.network.client;

import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.HistoryHeader;
import io.fencegate.verification.history.JournalEvents;
import io.fencegate.verification.history.Transport;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Collects the events of several client threads into one history. Thread-safe. */
public final class HistoryRecorder {
    private final long startNs = System.nanoTime();
    private final AtomicLong ops = new AtomicLong();
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();

    /** A recorded call that has not ended. */
    record Call(Event event, long calledNs) {}

    /** Begins an event that happened at a time of {@link System#nanoTime()}. */
    EventBuilder event(final long atNs, final String actor, final EventKind kind) {
        return Event.at(atNs - startNs, actor, kind);
    }

    /** Records a call under a new operation number. */
    Call call(final EventBuilder called) {
        final Event event = called.op(ops.incrementAndGet()).build();
        events.add(event);
        return new Call(event, startNs + event.atNs());
    }

    /** Begins the event that ends a call now. */
    EventBuilder end(final Call call, final EventKind kind) {
        final Event called = call.event();
        return event(System.nanoTime(), called.actor(), kind)
                .op(called.op())
                .resource(called.resource())
                .clientId(called.clientId());
    }

    void add(final EventBuilder event) {
        events.add(event.build());
    }

    /** Records a fault for readers of the history. The checkers excuse nothing because of it. */
    public void fault(final String name) {
        add(event(System.nanoTime(), "harness", EventKind.FAULT).word(name));
    }

    /** Returns the events so far, followed by the contents of a journal unless that is null. */
    public History history(final Path journal) {
        final History history = new History(new HistoryHeader(Durability.DISK, true, Transport.STREAM));
        // Of events at the same instant, calls come first, so that no order is claimed between them.
        events.stream()
                .sorted(Comparator.comparingLong(Event::atNs)
                        .thenComparing(event -> !event.kind().isCall()))
                .forEach(history::add);
        if (journal != null) {
            JournalEvents.add(history, journal, "gateway", System.nanoTime() - startNs, resource -> true);
        }
        return history;
    }
}
