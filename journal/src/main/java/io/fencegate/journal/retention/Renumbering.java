package io.fencegate.journal.retention;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.HistoryBegin;
import io.fencegate.journal.recovery.RecordView;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Internal: translates the provisional offsets of records from before a journal was numbered into the final ones, which
 * the leader assigned later. Finding the assignments takes a replay, so they are remembered between retention's steps.
 *
 * <p>Not thread-safe.
 */
public final class Renumbering {
    private final Int2ObjectHashMap<List<Assignment>> assignments = new Int2ObjectHashMap<>();

    /** A record's incarnation and offset. */
    record Place(long incarnation, long offset) {}

    private record Assignment(long position, long incarnationBefore, long incarnation, long shift) {}

    public Renumbering() {}

    boolean knows(final int handle) {
        return assignments.containsKey(handle);
    }

    /** Replays history until the journal is numbered, and remembers the assignments of some handles. */
    void learn(
            final JournalDirectory directory, final long journalId, final Checkpoint end, final IntPredicate isWanted) {
        final Int2ObjectHashMap<List<Assignment>> found = new Int2ObjectHashMap<>();
        IntStream.range(0, end.resources()).filter(isWanted).forEach(handle -> found.put(handle, new ArrayList<>()));
        final FenceState before = new FenceState();
        try (TrimmedHistory history = TrimmedHistory.open(directory);
                QueueRecordSource records = new QueueRecordSource(directory, journalId, false);
                FenceLedger table = new FenceLedger(new SecureRandom().nextLong())) {
            HistoryBegin.advance(history, records, journalId, end, table, record -> {
                final int handle = record.handle();
                if (record.kind() == RecordView.Kind.OFFSETS_ASSIGNED
                        && found.containsKey(handle)
                        && handle < table.size()) {
                    final long shift =
                            record.offsetNext() - table.read(handle, before).offsetNext();
                    found.get(handle)
                            .add(new Assignment(record.position(), before.incarnation(), record.incarnation(), shift));
                }
                return !record.isNumbering();
            });
        }
        assignments.putAll(found);
    }

    /** Returns the final place of a record of a known handle, from its place as of its own position. */
    Place translate(final int handle, final long position, final Place provisional) {
        Place place = provisional;
        for (final Assignment assignment : assignments.get(handle)) {
            if (assignment.position > position && assignment.incarnationBefore == place.incarnation) {
                place = new Place(assignment.incarnation, place.offset + assignment.shift);
            }
        }
        return place;
    }
}
