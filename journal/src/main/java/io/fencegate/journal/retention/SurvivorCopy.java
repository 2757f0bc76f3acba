package io.fencegate.journal.retention;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.SurvivorBuffer;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.retention.Renumbering.Place;

/** Gives surviving records their final offsets, and copies them. Not thread-safe. */
final class SurvivorCopy {
    private final FenceState counted = new FenceState();
    private final JournalDirectory directory;
    private final long journalId;
    private final Checkpoint checkpoint;
    private final Survivors survivors;
    private final Renumbering renumbering;

    SurvivorCopy(
            final JournalDirectory directory,
            final long journalId,
            final Checkpoint checkpoint,
            final Survivors survivors,
            final Renumbering renumbering) {
        this.directory = directory;
        this.journalId = journalId;
        this.checkpoint = checkpoint;
        this.survivors = survivors;
        this.renumbering = renumbering;
    }

    /**
     * Copies a replayed record if it survives.
     *
     * @param table every resource's state just before the record
     */
    void offer(final RecordView record, final FenceLedger table, final SurvivorBuffer buffer) {
        final int handle = record.handle();
        // The replay goes on to report a handle that was never assigned.
        if (record.kind() != RecordView.Kind.WRITE_ACCEPTED
                || record.isDeletion()
                || handle < 0
                || handle >= table.size()
                || !maySurvive(handle, record.position())) {
            return;
        }
        final long offset = table.read(handle, counted).offsetNext();
        final Place place = new Place(offset == 0 ? record.position() : counted.incarnation(), offset);
        final Place surviving = placeIfSurviving(handle, record.position(), place, table.isNumbered());
        if (surviving != null) {
            buffer.add(record, surviving.incarnation(), surviving.offset());
        }
    }

    /**
     * Returns the place of a resource's last record as of the start of history, or null if it does not survive.
     *
     * @param isFinal whether the journal was numbered by then
     */
    Place placeOfLast(final FenceState resource, final boolean isFinal) {
        if (!resource.hasRecord() || !maySurvive(resource.handle(), resource.lastPosition())) {
            return null;
        }
        final Place place = new Place(resource.incarnation(), resource.offsetNext() - 1);
        return placeIfSurviving(resource.handle(), resource.lastPosition(), place, isFinal);
    }

    private boolean maySurvive(final int handle, final long position) {
        if (survivors.read(handle).lastPosition() == position || survivors.isKept(handle)) {
            return true;
        }
        if (survivors.read(handle).hasRecord()) {
            survivors.expose(handle);
        }
        return false;
    }

    private Place placeIfSurviving(final int handle, final long position, final Place local, final boolean isFinal) {
        final FenceState resource = survivors.read(handle);
        if (resource.lastPosition() == position) {
            return new Place(resource.incarnation(), resource.offsetNext() - 1);
        }
        if (!isFinal && !renumbering.knows(handle)) {
            renumbering.learn(directory, journalId, checkpoint, survivors::isKept);
        }
        final Place place = isFinal ? local : renumbering.translate(handle, position, local);
        final long offset = place.offset();
        return survivors.firstLive(handle, place.incarnation(), offset, offset + 1) == offset ? place : null;
    }
}
