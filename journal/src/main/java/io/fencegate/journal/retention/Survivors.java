package io.fencegate.journal.retention;

import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.kept.Liveness;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.util.BitSet;

/**
 * Decides which records outlive their segment: each resource's last one, and the untrimmed ones of a kept resource.
 *
 * <p>Only what the checkpoint covers lets a record die, because a later trim, deletion or write may still be undone. A
 * mark, in contrast, counts as soon as it is appended.
 *
 * <p>Not thread-safe.
 */
final class Survivors implements Liveness {
    private final FenceState resource = new FenceState();
    private final BitSet marked = new BitSet();

    /** The resources of which a record was declared dead that a mark would have protected. */
    private final BitSet exposed = new BitSet();

    private final FenceLedger checkpoint;
    private final MarkScanner marks;

    Survivors(final FenceLedger checkpoint, final MarkScanner marks) {
        this.checkpoint = checkpoint;
        this.marks = marks;
    }

    /** Reads the checkpoint's resources into an empty table. */
    static void restore(final FenceLogFiles fenceLog, final FenceLedger table) {
        final FenceState stored = new FenceState();
        String violation = null;
        while (violation == null && fenceLog.nextResource(stored)) {
            violation = table.restore(stored);
        }
        final int resources = fenceLog.checkpoint().resources();
        if (violation != null || table.size() != resources) {
            throw new JournalCorruptException(
                    fenceLog.file(),
                    fenceLog.checkpoint().position(),
                    violation != null
                            ? violation
                            : "checkpoint is damaged: resources=" + resources + " intact=" + table.size());
        }
    }

    /** Looks for new marks. Returns false if one protects a record that was declared dead since the last such result. */
    boolean confirm() {
        final BitSet found = marks.scan();
        final boolean isSafe = !found.intersects(exposed);
        marked.or(found);
        if (!isSafe) {
            exposed.clear();
        }
        return isSafe;
    }

    boolean hasMarks() {
        return !marked.isEmpty();
    }

    /** Returns a resource's state at the checkpoint, valid until the next call of any method. */
    FenceState read(final int handle) {
        return checkpoint.read(handle, resource);
    }

    /** Returns whether a record is its resource's last one at the checkpoint. */
    boolean isLast(final RecordView record) {
        final int handle = record.handle();
        return handle >= 0 && handle < checkpoint.size() && read(handle).lastPosition() == record.position();
    }

    boolean isKept(final int handle) {
        return read(handle).isKept() || marked.get(handle);
    }

    /** Notes that a record of a resource that is not kept is dropped, whatever its offset is. */
    void expose(final int handle) {
        exposed.set(handle);
    }

    @Override
    public long firstLive(final int handle, final long incarnation, final long offsetFirst, final long offsetEnd) {
        final boolean isKept = isKept(handle);
        if (incarnation != resource.incarnation() || !resource.hasRecord()) {
            return offsetEnd;
        }
        final long last = resource.offsetNext() - 1;
        final long untrimmed = Math.min(Math.max(Math.min(resource.offsetTrimmed(), last), offsetFirst), offsetEnd);
        final long first = isKept ? untrimmed : Math.min(Math.max(last, offsetFirst), offsetEnd);
        if (first > untrimmed) {
            exposed.set(handle);
        }
        return first;
    }
}
