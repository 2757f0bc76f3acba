package io.fencegate.verification.harness.client;

import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.HistoryHeader;
import io.fencegate.verification.history.JournalEvents;
import io.fencegate.verification.history.Transport;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Turns the calls of several clients into the events of one history. Thread-safe if its sink is. */
public final class HistoryRecorder {
    private final AtomicLong ops = new AtomicLong();
    private final long startNs;
    private final Consumer<Event> sink;

    /** A recorded call that has not ended. */
    public record Call(Event event, long calledNs) {}

    /** Creates a recorder whose times count from a value of {@link System#nanoTime()}, which all local processes share. */
    public HistoryRecorder(final long startNs, final Consumer<Event> sink) {
        this.startNs = startNs;
        this.sink = sink;
    }

    /**
     * Sorts recorded events, and appends the contents of a journal.
     *
     * @param durability that of the gateway
     * @param journal the journal's directory, or null to append nothing
     * @param resources selects the journal's records
     */
    public static History history(
            final Collection<Event> events,
            final Durability durability,
            final Path journal,
            final Predicate<String> resources) {
        final History history = new History(new HistoryHeader(durability, true, Transport.STREAM));
        // Of events at the same instant, calls come first, so that no order is claimed between them.
        events.stream()
                .sorted(Comparator.comparingLong(Event::atNs)
                        .thenComparing(event -> !event.kind().isCall()))
                .forEach(history::add);
        if (journal != null) {
            final long endNs =
                    history.events().stream().mapToLong(Event::atNs).max().orElse(0);
            JournalEvents.add(history, journal, "gateway", endNs, resources);
        }
        return history;
    }

    /** Returns the records of some resources in a journal, as events. */
    public static List<Event> recordsOf(final Path journal, final Predicate<String> resources) {
        return history(List.of(), Durability.PROCESS, journal, resources).events();
    }

    /** Begins an event that happened at a time of {@link System#nanoTime()}. */
    public EventBuilder event(final long atNs, final String actor, final EventKind kind) {
        return Event.at(atNs - startNs, actor, kind);
    }

    /** Records a call under a new operation number. */
    public Call call(final EventBuilder called) {
        final Event event = called.op(ops.incrementAndGet()).build();
        sink.accept(event);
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
        sink.accept(event.build());
    }

    /** Records a fault for readers of the history. The checkers excuse nothing because of it. */
    public void fault(final String name) {
        add(event(System.nanoTime(), "harness", EventKind.FAULT).word(name));
    }
}
