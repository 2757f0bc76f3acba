package io.fencegate.journal;

import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data that is lost when a journal is truncated.
 *
 * @param positionFirst the first position removed
 * @param positionLast the last removed position that has an intact record or was synced, or 0 if there is none
 * @param records the number of intact records removed
 * @param resources the resources that lose writes
 * @param floor the token floor that the gateway needs afterwards because a fence is stored only in the removed records,
 *     or 0 if no fence is lost
 */
public record JournalLoss(long positionFirst, long positionLast, long records, List<OfResource> resources, long floor) {
    /**
     * The writes that one resource loses.
     *
     * @param resource the resource name, or {@code handle=N} if only the removed records contain the name
     * @param writes the number of intact accepted writes removed
     * @param token the token of the last removed write
     * @param sequence the sequence of the last removed write
     * @param isEmptied whether the resource is left without a record because retention already removed its earlier ones
     */
    public record OfResource(String resource, long writes, long token, long sequence, boolean isEmptied) {}

    /** {@return the number of removed positions that have no intact record} */
    public long unreadable() {
        return Math.max(0, positionLast - positionFirst + 1 - records);
    }

    /** Accumulates a loss from the removed records. Not thread-safe. */
    static final class Accumulator {
        private final SortedMap<Integer, OfResource> resources = new TreeMap<>();
        private final FenceState state = new FenceState();
        private final FenceLedger kept;
        private final long positionFirst;
        private long positionLast;
        private long records;
        private long floor;

        Accumulator(final long positionFirst, final long syncedPosition, final FenceLedger kept) {
            this.positionFirst = positionFirst;
            this.kept = kept;
            positionLast = syncedPosition < positionFirst ? 0 : syncedPosition;
        }

        /**
         * Adds a resource that loses its last record, and whose previous one retention has removed. Call it before
         * {@link #add}.
         */
        void addEmptied(final FenceState last) {
            resources.put(
                    last.handle(), new OfResource(last.nameText(), 0, last.lastToken(), last.lastSequence(), true));
        }

        void add(final RecordView record) {
            if (record.position() < positionFirst) {
                return;
            }
            records++;
            positionLast = Math.max(positionLast, record.position());
            final boolean isKnown = record.handle() >= 0 && record.handle() < kept.size();
            if (record.kind() == RecordView.Kind.FENCE_RAISED
                    && (!isKnown
                            || Math.max(kept.read(record.handle(), state).token(), state.reclaimedToken())
                                    < record.token())) {
                floor = Math.max(floor, record.token());
            } else if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
                final OfResource before = resources.get(record.handle());
                final String name = isKnown && kept.read(record.handle(), state).reclaimedToken() < record.token()
                        ? state.nameText()
                        : "handle=" + record.handle();
                resources.put(
                        record.handle(),
                        new OfResource(
                                name,
                                before == null ? 1 : before.writes() + 1,
                                record.token(),
                                record.sequence(),
                                before != null && before.isEmptied()));
            }
        }

        JournalLoss loss() {
            return new JournalLoss(positionFirst, positionLast, records, new ArrayList<>(resources.values()), floor);
        }
    }
}
