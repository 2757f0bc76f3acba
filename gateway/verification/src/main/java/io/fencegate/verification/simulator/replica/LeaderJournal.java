package io.fencegate.verification.simulator.replica;

import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.log.Leadership;
import io.fencegate.verification.simulator.fetch.FetchSource;

/** What a leader may show to readers: its journal as far as a majority has confirmed it. One thread. */
record LeaderJournal(Leadership leadership, MemberDisk disk) implements FetchSource {
    @Override
    public long journalId() {
        return SimulatedJournal.START.journalId();
    }

    @Override
    public long generation() {
        return SimulatedJournal.GENERATION;
    }

    @Override
    public long durablePosition() {
        return leadership.acknowledgedPosition();
    }

    @Override
    public void read(final long after, final long last, final RecordHandler handler) {
        final long start = SimulatedJournal.START.position();
        if (after < start) {
            handler.onRecord(new RecordView()
                    .clear(RecordView.Kind.GENERATION_STARTED)
                    .found(generation(), start)
                    .position(start, 0)
                    .numberedStart(disk.isNumberedAtStart()));
        }
        disk.journal().read(Math.max(after, start), last, handler);
    }

    @Override
    public long requestBarrier() {
        return leadership.requestBarrier();
    }

    @Override
    public long barrierPassed() {
        return leadership.acknowledgedBarrier();
    }
}
