package io.fencegate.verification.history;

import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Turns the records of a journal into events. It reads as an auditor does, whether or not the gateway runs. One thread. */
public final class JournalEvents {
    /** The actor of the events that {@link #of} returns. */
    public static final String GATEWAY = "gateway";

    private final Map<Integer, String> names = new HashMap<>();
    private final Consumer<Event> sink;
    private final String gateway;
    private final long atNs;

    private JournalEvents(final Consumer<Event> sink, final String gateway, final long atNs) {
        this.sink = sink;
        this.gateway = gateway;
        this.atNs = atNs;
    }

    /** Returns the fences, writes, trims, reclaims and floors of a journal, at time 0. A snapshot's chunk has a word. */
    public static List<Event> of(final Path journal) {
        final List<Event> all = new ArrayList<>();
        final JournalEvents events = new JournalEvents(all::add, GATEWAY, 0);
        all.add(events.at(EventKind.JOURNAL_READ).build());
        Journals.read(journal, events::onAnyRecord);
        return all;
    }

    /** Returns a handler that adds only fences and writes. The caller adds {@link EventKind#JOURNAL_READ}. */
    public static RecordHandler handler(final History history, final String gateway, final long atNs) {
        final JournalEvents events = new JournalEvents(history::add, gateway, atNs);
        return record -> events.onFenceOrWrite(record, "");
    }

    private void onAnyRecord(final RecordView record) {
        switch (record.kind()) {
            case GENERATION_STARTED ->
                sink.accept(at(EventKind.JOURNALED_FLOOR).token(record.token()).build());
            case FENCE_RECLAIMED ->
                sink.accept(at(EventKind.FENCE_RECLAIMED).token(record.token()).build());
            case RESOURCE_TRIMMED -> add(record, at(EventKind.JOURNALED_TRIM).offset(record.offsetTrimmed()));
            case WRITE_ACCEPTED ->
                onFenceOrWrite(record, (record.flags() & RecordView.FLAG_CHUNK) == 0 ? "" : Words.CHUNK);
            default -> onFenceOrWrite(record, "");
        }
    }

    private void onFenceOrWrite(final RecordView record, final String word) {
        if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            names.put(record.handle(), Journals.nameOf(record));
            add(record, at(EventKind.JOURNALED_FENCE).clientId(record.clientId()));
        } else if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
            add(
                    record,
                    at(EventKind.JOURNALED_WRITE)
                            .sequence(record.sequence())
                            .crc(record.payloadCrc())
                            .word(word));
        }
    }

    private void add(final RecordView record, final EventBuilder event) {
        final String resource = names.get(record.handle());
        if (resource == null) {
            throw new IllegalStateException("a record precedes its fence: position=" + record.position());
        }
        sink.accept(event.resource(resource)
                .token(record.token())
                .record(record.generation(), record.position())
                .build());
    }

    private EventBuilder at(final EventKind kind) {
        return Event.at(atNs, gateway, kind);
    }
}
