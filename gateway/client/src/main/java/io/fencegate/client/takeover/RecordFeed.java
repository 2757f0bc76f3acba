package io.fencegate.client.takeover;

import io.fencegate.client.session.reader.RecordQueue;

/** The consumer's end of a running cursor. Its failure is thrown after the records before it. */
public interface RecordFeed extends AutoCloseable {
    /** Returns the whole batches that have arrived, or null if there are none. The next call may reuse the queue. */
    RecordQueue poll();

    /** Returns whether a read that does not follow has delivered all its records. */
    boolean isComplete();

    /**
     * Waits for records. Returns null if a read that does not follow is complete.
     *
     * @throws io.fencegate.client.error.NotReachableException after the call timeout, or on an interrupt
     */
    RecordQueue take();

    /** Returns the resource's first offset as of the last response. */
    long offsetFirst();

    /** Returns the resource's next offset as of the last response. */
    long offsetNext();

    @Override
    void close();
}
