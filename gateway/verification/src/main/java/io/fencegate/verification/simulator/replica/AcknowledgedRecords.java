package io.fencegate.verification.simulator.replica;

import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.session.Answer;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.world.Agenda;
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
    private final Agenda agenda;
    private final History history;
    private long position = SimulatedJournal.START.position();

    AcknowledgedRecords(final Agenda agenda, final History history) {
        this.agenda = agenda;
        this.history = history;
    }

    void onAcknowledged(final SimulatedJournal journal, final long acknowledged) {
        final long last = Math.min(acknowledged, journal.position());
        if (last > position) {
            journal.read(position, last, this::onRecord);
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
        }
    }

    private EventBuilder event(final EventKind kind, final RecordView record) {
        return Event.at(agenda.nowNs(), ACTOR, kind)
                .resource(names.get(record.handle()))
                .token(record.token())
                .record(record.generation(), record.position());
    }
}
