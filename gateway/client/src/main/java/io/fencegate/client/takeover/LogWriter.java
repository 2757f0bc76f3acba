package io.fencegate.client.takeover;

import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.ResourceTail;

/**
 * The writes of one {@link LogTenure}. Any call may report accepted writes, except an offer that does not wait. A call
 * that finds a failed write throws what a blocking write would. By then it has reported the accepted writes before that
 * one, and none is pending.
 */
public interface LogWriter {
    /** Receives the accepted writes in order. The numbers are those of a write's last record. */
    interface Listener {
        void onRecords(Batch batch, long offset, long generation, long position);

        void onChunk(long offset, long generation, long position);
    }

    /** Sets the listener, before the first offer. */
    void reportTo(Listener listener);

    long token();

    /** Returns where the resource ended when the writer last opened it. */
    ResourceTail tail();

    /** Returns the longest chunk, in bytes. */
    int chunkLengthMax();

    /** Returns an empty batch for records. The writer may reuse it once it is accepted. */
    default Batch newBatch() {
        return new Batch();
    }

    /** Like {@link #newBatch}, for a chunk, which needs far more memory than most batches. */
    default Batch newChunk() {
        return new Batch();
    }

    /** Starts a write or a trim. Returns false if there is no room, unless it waits for that. */
    boolean offer(Request request, boolean waits);

    /** Reports the accepted writes. Returns false if any are pending, unless it waits for them. */
    boolean settle(boolean waits);
}
