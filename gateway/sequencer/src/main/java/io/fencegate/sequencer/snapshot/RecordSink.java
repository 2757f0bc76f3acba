package io.fencegate.sequencer.snapshot;

import org.agrona.DirectBuffer;

/**
 * Receives the records of a snapshot in order.
 *
 * <p>Called by the thread that takes the snapshot.
 */
@FunctionalInterface
public interface RecordSink {
    /** Accepts one record of at most one fragment, or throws. The buffer is valid only during the call. */
    void onRecord(DirectBuffer buffer, int offset, int length);
}
