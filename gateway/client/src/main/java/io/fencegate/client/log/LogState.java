package io.fencegate.client.log;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The application's state that a replicated log maintains. It must start empty, change only in {@link #apply} and
 * {@link #load}, and be deterministic: the same records give the same state in every process.
 *
 * <p>The log makes one call at a time, possibly on different threads, and each call happens-before the next. The
 * methods must not use the log. To apply records without a copy of each, implement {@link BufferState}.
 */
public interface LogState {
    /**
     * Applies the next record. An exception stops this log, and every other one that gets the same record, so validate
     * records before they are appended.
     *
     * @param record the record; offsets that snapshots have taken are left out
     */
    void apply(LogRecord record);

    /**
     * Writes the whole state, without changing it.
     *
     * @param out streams to the gateway; it need not be flushed or closed
     * @throws IOException if the state or the stream fails; the snapshot is then ignored
     */
    void save(DataOutputStream out) throws IOException;

    /**
     * Replaces the whole state with one that {@link #save} has written. It may be called on any state, even one that an
     * earlier call has left incomplete.
     *
     * @param in streams from the gateway; it need not be read to its end or closed
     * @throws IOException if the stream fails, in which case the log calls again later, or if the snapshot is invalid
     */
    void load(DataInputStream in) throws IOException;

    /**
     * Decides whether a stored snapshot may be used. {@link #withoutSnapshot} describes what happens if not.
     *
     * @param offset the snapshot's offset
     * @return true, unless that snapshot is known to be faulty
     */
    default boolean acceptsSnapshot(final long offset) {
        return true;
    }

    /**
     * Recovers from a snapshot that a faulty {@link #save} has written. A log with the returned state starts from the
     * previous snapshot, or from offset 0, and applies the records since. When it takes over, it stores a new snapshot
     * at once and trims nothing. It never trims at the faulty one. If the earlier history is gone, it stops with a
     * {@link io.fencegate.client.error.HistoryTrimmedException}.
     *
     * @param faulty the snapshot's offset, from a {@link io.fencegate.client.error.StateFailedException} or from the
     *     log's {@code loadedSnapshot()}
     * @return this state, for a log that ignores that snapshot
     */
    default LogState withoutSnapshot(final long faulty) {
        return new ForwardingState(this) {
            @Override
            public boolean acceptsSnapshot(final long offset) {
                return offset != faulty && super.acceptsSnapshot(offset);
            }
        };
    }

    /**
     * Keeps a faulty snapshot from being stored. The returned state's {@link #save} buffers the snapshot in memory, and
     * throws unless it passes a check, so nothing is written or trimmed.
     *
     * <pre>{@code
     * stateOf(balances).verifiedBy(snapshot -> {
     *     var copy = new TreeMap<String, Long>();
     *     stateOf(copy).load(snapshot);
     *     return copy.equals(balances);
     * })
     * }</pre>
     *
     * @param check runs inside {@code save}, so it may read the state
     * @return this state, with the check
     */
    default LogState verifiedBy(final SnapshotCheck check) {
        return new VerifiedState(this, check);
    }

    /**
     * Creates a state whose records are text, and whose snapshot consists of such records.
     *
     * @param apply applies a record, decoded as UTF-8
     * @param snapshot returns records that build the current state from an empty one
     * @param clear empties the state
     * @return the state
     */
    static LogState ofText(
            final Consumer<String> apply, final Supplier<Stream<String>> snapshot, final Runnable clear) {
        return new TextState(apply, snapshot, clear);
    }
}
