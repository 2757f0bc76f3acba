package io.fencegate.sequencer.snapshot;

import org.agrona.concurrent.IdleStrategy;

/**
 * Calls the idle strategy at a fixed interval of records, even when there is nothing to wait for. During a callback,
 * only the cluster's idle strategy keeps the service's Aeron client alive. After 10 s without it, the media driver
 * times the client out and the node stops.
 *
 * <p>Not thread-safe.
 */
final class KeepAlive {
    /** The number of records between two idle calls: a few milliseconds of work. */
    static final int RECORDS = 4096;

    private final IdleStrategy idleStrategy;
    private int records;

    KeepAlive(final IdleStrategy idleStrategy) {
        this.idleStrategy = idleStrategy;
    }

    /** Counts processed records, and idles once the interval is reached. */
    void onRecords(final int count) {
        records += count;
        if (records >= RECORDS) {
            records = 0;
            idleStrategy.reset();
            idleStrategy.idle();
        }
    }
}
