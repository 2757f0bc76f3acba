package io.fencegate.journal.retention;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.retention.Renumbering.Place;

/** Gives surviving records the final offsets under which they are copied. Not thread-safe. */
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
     * Returns the place of a replayed record, or null if it does not survive. The checkpoint must be numbered.
     *
     * @param table every resource's state just before the record
     */
    Place placeOf(final RecordView record, final FenceLedger table) {
        final int handle = record.handle();
        // The replay goes on to report a handle that was never assigned.
        if (record.kind() != RecordView.Kind.WRITE_ACCEPTED
                || record.isDeletion()
                || handle < 0
                || handle >= table.size()
                || !maySurvive(handle, record.position())) {
            return null;
        }
        final long offset = table.read(handle, counted).offsetNext();
        final Place place = new Place(offset == 0 ? record.position() : counted.incarnation(), offset);
        if (table.isNumbered() && survivors.isKept(handle)) {
            requireSameCount(handle, record.position(), place);
        }
        return placeIfSurviving(handle, record.position(), place, table.isNumbered());
    }

    /**
     * The counts differ if an upgrade had to estimate the checkpoint's offsets, and the damaged history was restored
     * later. A kept record would then pass for one of a deleted incarnation.
     */
    private void requireSameCount(final int handle, final long position, final Place place) {
        final FenceState resource = survivors.read(handle);
        if (resource.hasRecord()
                && position >= resource.incarnation()
                && (place.incarnation() != resource.incarnation()
                        || position == resource.lastPosition() && place.offset() != resource.offsetNext() - 1)) {
            throw new JournalCorruptException(
                    directory.root().toString(),
                    position,
                    "S7 is violated, the checkpoint's offsets do not match the records: name=" + resource.nameText());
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
        if (!isFinal) {
            renumbering.learn(directory, journalId, checkpoint);
        }
        final Place place = isFinal ? local : renumbering.translate(handle, position, local);
        final long offset = place.offset();
        return survivors.firstLive(handle, place.incarnation(), offset, offset + 1) == offset ? place : null;
    }
}
