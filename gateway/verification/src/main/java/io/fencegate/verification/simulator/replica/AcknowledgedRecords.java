package io.fencegate.verification.simulator.replica;

import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.session.Answer;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.world.Agenda;
import java.util.function.IntFunction;

/**
 * Writes a replicated gateway into the history as if it were one process. A record counts as appended when a leader
 * first acknowledges it, because until then it may be truncated.
 *
 * <p>One thread.
 */
final class AcknowledgedRecords {
    private static final String ACTOR = "gateway";

    private final Agenda agenda;
    private final History history;
    private long position = SimulatedJournal.START.position();

    AcknowledgedRecords(final Agenda agenda, final History history) {
        this.agenda = agenda;
        this.history = history;
    }

    void onAcknowledged(final SimulatedJournal journal, final long acknowledged, final IntFunction<String> names) {
        final long last = Math.min(acknowledged, journal.position());
        if (last > position) {
            journal.read(position, last, record -> onRecord(record, names));
            position = last;
        }
    }

    void onOpened(final String resource, final Answer answer) {
        history.add(Event.at(agenda.nowNs(), ACTOR, EventKind.OPEN_ANSWERED)
                .resource(resource)
                .clientId(answer.clientId())
                .token(answer.token())
                .sequence(answer.sequenceLast()));
    }

    private void onRecord(final RecordView record, final IntFunction<String> names) {
        if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            history.add(event(EventKind.FENCE_RAISED, record, names).clientId(record.clientId()));
        } else if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
            history.add(event(EventKind.APPENDED, record, names)
                    .sequence(record.sequence())
                    .crc(record.payloadCrc()));
        }
    }

    private EventBuilder event(final EventKind kind, final RecordView record, final IntFunction<String> names) {
        return Event.at(agenda.nowNs(), ACTOR, kind)
                .resource(names.apply(record.handle()))
                .token(record.token())
                .record(record.generation(), record.position());
    }
}
