package io.fencegate.verification.simulator.replica;

import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Scheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes a replicated gateway into the history as if it were one process. A record counts as appended when a leader
 * first acknowledges it, because until then it may be truncated.
 *
 * <p>One thread.
 */
final class AcknowledgedRecords {
    private static final String ACTOR = "gateway";

    private final Map<Integer, String> names = new HashMap<>();
    private final Scheduler scheduler;
    private final History history;
    private final FaultCounters counters;
    private long position = SimulatedJournal.START.position();
    private long fenceHighest;

    AcknowledgedRecords(final Scheduler scheduler, final History history, final FaultCounters counters) {
        this.scheduler = scheduler;
        this.history = history;
        this.counters = counters;
    }

    void onAcknowledged(final SimulatedJournal journal, final long acknowledged) {
        final long last = Math.min(acknowledged, journal.position());
        if (last > position) {
            journal.read(position, last, this::onRecord);
            position = last;
        }
    }

    /** A new cluster acknowledges its first journal again, which may differ from what its predecessor acknowledged. */
    void startOver() {
        position = SimulatedJournal.START.position();
    }

    long fenceHighest() {
        return fenceHighest;
    }

    void onOpened(final String resource, final PendingResponse answer) {
        fenceHighest = Math.max(fenceHighest, answer.token());
        history.add(Event.at(scheduler.nowNs(), ACTOR, EventKind.OPEN_ANSWERED)
                .resource(resource)
                .clientId(answer.clientId())
                .token(answer.token())
                .sequence(answer.sequenceLast()));
    }

    private void onRecord(final RecordView record) {
        if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            names.put(
                    record.handle(),
                    record.bytes().getStringWithoutLengthUtf8(0, record.bytes().capacity()));
            history.add(event(EventKind.FENCE_RAISED, record).clientId(record.clientId()));
        } else if (record.kind() == RecordView.Kind.FENCE_RECLAIMED) {
            history.add(event(EventKind.FENCE_RECLAIMED, record));
        } else if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
            history.add(event(EventKind.APPENDED, record)
                    .sequence(record.sequence())
                    .crc(record.payloadCrc()));
        } else if (record.kind() == RecordView.Kind.RESOURCE_TRIMMED) {
            history.add(event(EventKind.TRIMMED, record).offset(record.offsetTrimmed()));
        } else if (record.kind() == RecordView.Kind.OFFSETS_ASSIGNED && !record.isNumbering()) {
            counters.count(FaultKind.OFFSETS_ASSIGNED);
            history.add(event(EventKind.OFFSETS_ASSIGNED, record).offset(record.offsetNext()));
            history.add(event(EventKind.TRIMMED, record).offset(record.offsetTrimmed()));
        }
    }

    private EventBuilder event(final EventKind kind, final RecordView record) {
        return Event.at(scheduler.nowNs(), ACTOR, kind)
                .resource(names.get(record.handle()))
                .token(record.token())
                .record(record.generation(), record.position());
    }
}
