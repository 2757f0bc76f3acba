package io.fencegate.replica.log;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.ReplicaJournal;
import io.fencegate.replica.state.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A member's committed state, over a journal that only notes what it is given. */
final class MemoryMember implements ReplicaJournal, AutoCloseable {
    static final LogPoint START = new LogPoint(0x11, 1, 0x22);

    final OffHeapFenceTable fences = new OffHeapFenceTable(2048, 16 << 10, 1 << 16, 1);
    final List<String> journal = new ArrayList<>();
    ReplicaState state = new ReplicaState(fences, this, START, false);
    private final LogAdapter adapter = new LogAdapter();

    /** Returns the entries that a leader has ready. */
    static List<DirectBuffer> flush(final BatchPublisher leader) {
        final List<DirectBuffer> entries = new ArrayList<>();
        leader.flush(
                (buffer, offset, length) -> {
                    final byte[] entry = new byte[length];
                    buffer.getBytes(offset, entry);
                    return entries.add(new UnsafeBuffer(entry));
                },
                0);
        return entries;
    }

    void apply(final List<DirectBuffer> entries) {
        entries.forEach(entry -> adapter.apply(state, entry, 0, entry.capacity()));
    }

    /** Keeps the journal and its table, and forgets what only the process knew. */
    void restart(final DirectBuffer snapshot) {
        state = new ReplicaState(fences, this, state.end(), false);
        ReplicaSnapshot.decode(snapshot, 0, snapshot.capacity()).restore(state);
    }

    @Override
    public long generation() {
        return 1;
    }

    @Override
    public void beginBatch(final int count, final int payloadLength) {
        journal.add("batch " + count + " " + payloadLength);
    }

    @Override
    public long append(final RecordView record) {
        journal.add(record.kind() + " " + record.position());
        return record.position();
    }

    @Override
    public void close() {
        fences.close();
    }
}
