package io.fencegate.client.takeover;

import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.ResourceTail;
import java.util.List;

/** The writes of one tenure, for a {@link LogReplica}. The methods block, and throw what a blocking write throws. */
public interface LogWriter {
    /**
     * An acknowledged record.
     *
     * @param offset its offset
     * @param generation its generation
     * @param position its journal position
     */
    record Written(long offset, long generation, long position) {}

    long token();

    /** Returns where the resource ended when the writer last opened it. */
    ResourceTail tail();

    /** Appends an atomic batch if it gets this offset, and returns its last record. */
    Written append(long offset, List<byte[]> payloads);

    void trim(long before);

    /** Returns the longest chunk, in bytes. */
    int chunkLengthMax();

    /** Starts to write a snapshot's chunk. It may throw the failure of an earlier one. */
    void writeChunk(Batch chunk);

    /** Waits for the chunks, and throws the first failure that was not thrown yet. */
    void flushChunks();

    /** Returns the last chunk, after a {@link #flushChunks} without a failure. */
    Written lastChunk();
}
