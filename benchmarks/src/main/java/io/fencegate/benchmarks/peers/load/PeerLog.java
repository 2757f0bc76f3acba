package io.fencegate.benchmarks.peers.load;

import java.util.Iterator;

/** One log of a system, with separate connections to write and read. One thread may write while another reads. */
public interface PeerLog extends AutoCloseable {
    /** Appends a record, and blocks until it is acknowledged. */
    void append(byte[] payload);

    /** Appends records, pipelined if the system can, and blocks until all are acknowledged. */
    default void appendAll(final Iterator<byte[]> payloads) {
        payloads.forEachRemaining(this::append);
    }

    /** Delivers every record, and returns at the end of the log. */
    void read(RecordCheck check);

    /** Delivers the records from the check's next offset on, as they are written, until the check is complete. */
    void follow(RecordCheck check);

    @Override
    void close();
}
