package io.fencegate.journal.retention;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.GrowingMemory;
import io.fencegate.journal.recovery.HistoryBegin;
import io.fencegate.journal.recovery.RecordView;
import java.lang.ref.Cleaner;
import java.security.SecureRandom;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: translates the provisional offsets of records from before a journal was numbered into the final ones, which
 * the leader assigned later. Finding the assignments takes a replay, and any resource may be marked as kept afterwards.
 * So all of them are remembered between retention's steps, off the heap.
 *
 * <p>Not thread-safe.
 */
public final class Renumbering {
    private static final int POSITION = 0;
    private static final int INCARNATION_BEFORE = 8;
    private static final int INCARNATION = 16;
    private static final int SHIFT = 24;

    /** The row of the handle's next assignment, or 0. */
    private static final int NEXT = 32;

    private static final int ROW_LENGTH = 40;

    /** Row {@code h} has the first assignment of handle {@code h}, or zeros. Those of later leaders follow these rows. */
    private final GrowingMemory rows = new GrowingMemory();

    private final UnsafeBuffer row = new UnsafeBuffer(0, 0);
    private Cleaner.Cleanable learned;
    private long rowCount;

    /** A record's incarnation and offset. */
    record Place(long incarnation, long offset) {}

    /** Starts its thread only in a process that renumbers. Retention has no close method that could free the rows. */
    private static final class Memory {
        private static final Cleaner CLEANER = Cleaner.create();
    }

    public Renumbering() {}

    /** Replays history until the journal is numbered, and remembers the assignments, unless it knows them already. */
    void learn(final JournalDirectory directory, final long journalId, final Checkpoint end) {
        if (learned != null) {
            return;
        }
        learned = Memory.CLEANER.register(this, rows::close);
        boolean isComplete = false;
        try (TrimmedHistory history = TrimmedHistory.open(directory);
                QueueRecordSource records = new QueueRecordSource(directory, journalId, false);
                FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            while (rowCount < end.resources()) {
                addRow();
            }
            final FenceState before = new FenceState();
            HistoryBegin.advance(history, records, journalId, end, table, record -> {
                final int handle = record.handle();
                if (record.kind() == RecordView.Kind.OFFSETS_ASSIGNED
                        && handle >= 0
                        && handle < Math.min(table.size(), end.resources())) {
                    add(record, table.read(handle, before));
                }
                return !record.isNumbering();
            });
            isComplete = true;
        } finally {
            if (!isComplete) {
                forget();
            }
        }
    }

    private void add(final RecordView assignment, final FenceState before) {
        long last = assignment.handle();
        while (seek(last).getLong(NEXT) != 0) {
            last = row.getLong(NEXT);
        }
        if (row.getLong(POSITION) != 0) {
            row.putLong(NEXT, rowCount);
            addRow();
        }
        row.putLong(POSITION, assignment.position());
        row.putLong(INCARNATION_BEFORE, before.incarnation());
        row.putLong(INCARNATION, assignment.incarnation());
        row.putLong(SHIFT, assignment.offsetNext() - before.offsetNext());
    }

    private void addRow() {
        rows.ensureCapacity((rowCount + 1) * ROW_LENGTH);
        seek(rowCount++).setMemory(0, ROW_LENGTH, (byte) 0);
    }

    private UnsafeBuffer seek(final long index) {
        row.wrap(rows.address() + Objects.checkIndex(index, rowCount) * ROW_LENGTH, ROW_LENGTH);
        return row;
    }

    /** Returns a record's final place, from its place as of its own position. {@link #learn} must have run. */
    Place translate(final int handle, final long position, final Place provisional) {
        Place place = provisional;
        long index = handle;
        do {
            if (seek(index).getLong(POSITION) > position && row.getLong(INCARNATION_BEFORE) == place.incarnation) {
                place = new Place(row.getLong(INCARNATION), place.offset + row.getLong(SHIFT));
            }
            index = row.getLong(NEXT);
        } while (index != 0);
        return place;
    }

    /** Frees the assignments, which are not needed once history starts after them. */
    void forget() {
        if (learned != null) {
            learned.clean();
            learned = null;
            rowCount = 0;
        }
    }
}
