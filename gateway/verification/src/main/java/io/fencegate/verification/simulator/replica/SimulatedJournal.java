package io.fencegate.verification.simulator.replica;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.ReplicaJournal;
import io.fencegate.replica.state.ReplicaState;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** A member's journal on its disk: the encoded records, of which a prefix is synced. One thread. */
final class SimulatedJournal {
    static final long GENERATION = 1;

    /** The record that begins the generation, which all members have copied from the first. */
    static final LogPoint START = new LogPoint(0x6A6F_7572_6E61_6CL, 1, 0x5EED);

    private final List<byte[]> records = new ArrayList<>();

    /** The indexes of the records whose batch continues. */
    private final BitSet continued = new BitSet();

    private int synced;

    /** The records up to here do not count towards provisional offsets. */
    private long historyStart = START.position();

    /** The provisional offset of each resource's last record up to there. */
    private long offsetAtStart;

    long position() {
        return START.position() + records.size();
    }

    void append(final RecordView record) {
        final byte[] bytes = new byte[record.encoded().capacity()];
        record.encoded().getBytes(0, bytes);
        continued.set(records.size(), !record.isBatchEnd());
        records.add(bytes);
    }

    void startHistoryAt(final long position, final long offset) {
        offsetAtStart = offset;
        historyStart = position;
    }

    /** Drops an incomplete batch at the end, as recovery does. Returns whether there was one. */
    boolean dropTornBatch() {
        final int whole = continued.previousClearBit(records.size() - 1) + 1;
        final boolean isTorn = whole < records.size();
        records.subList(whole, records.size()).clear();
        synced = Math.min(synced, whole);
        return isTorn;
    }

    void sync() {
        synced = records.size();
    }

    /** Drops a part of the unsynced tail. Returns whether any record was lost. */
    boolean losePower(final SeededRandom random) {
        final int kept = (int) random.between(synced, records.size());
        final boolean isLost = kept < records.size();
        records.subList(kept, records.size()).clear();
        sync();
        return isLost;
    }

    void truncate(final long last) {
        records.subList((int) (last - START.position()), records.size()).clear();
        sync();
    }

    SimulatedJournal copy() {
        final SimulatedJournal copy = new SimulatedJournal();
        copy.records.addAll(records);
        copy.continued.or(continued);
        copy.historyStart = historyStart;
        copy.offsetAtStart = offsetAtStart;
        copy.sync();
        return copy;
    }

    /** Reads the records after position {@code after}, up to position {@code last}. */
    void read(final long after, final long last, final RecordHandler handler) {
        final UnsafeBuffer buffer = ThreadBuffers.get().record();
        final RecordAdapter adapter = new RecordAdapter();
        final RecordView record = new RecordView();
        for (final byte[] bytes : records.subList((int) (after - START.position()), (int) (last - START.position()))) {
            buffer.putBytes(0, bytes);
            adapter.decode(buffer, 0, bytes.length, record);
            handler.onRecord(record.found(GENERATION, record.position()));
        }
    }

    /** Rebuilds a fence table from all records, and returns the journal's end. */
    LogPoint recover(final OffHeapFenceTable fences, final boolean hasKey, final FaultCounters counters) {
        final ReplicaJournal stored = new ReplicaJournal() {
            @Override
            public long generation() {
                return GENERATION;
            }

            @Override
            public long append(final RecordView record) {
                return record.position();
            }
        };
        final ReplicaState state = new ReplicaState(fences, stored, START, hasKey);
        state.restore(START);
        historyStart = Math.min(historyStart, position());
        read(START.position(), historyStart, state::onRecord);
        for (int handle = 0; handle < fences.size(); handle++) {
            if (fences.hasRecord(handle)) {
                fences.assignOffsets(handle, offsetAtStart, offsetAtStart + 1);
                counters.count(FaultKind.PROVISIONAL_OFFSETS);
            }
        }
        read(historyStart, position(), state::onRecord);
        return state.end();
    }

    /** The SHA-256 of all records, in hexadecimal. */
    String digest() {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            records.forEach(digest::update);
            return HexFormat.of().formatHex(digest.digest());
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
