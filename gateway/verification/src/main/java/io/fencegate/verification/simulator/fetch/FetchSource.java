package io.fencegate.verification.simulator.fetch;

import io.fencegate.journal.recovery.RecordHandler;

/** The journal of a gateway process that serves clients. One thread. */
public interface FetchSource {
    /** {@return the journal's ID} */
    long journalId();

    /** {@return the journal's generation} */
    long generation();

    /** {@return the last position that readers may see} */
    long durablePosition();

    /** Reads the records after position {@code after}, up to position {@code last}. */
    void read(long after, long last, RecordHandler handler);

    /** Requests a barrier, and returns its number. A single gateway needs none. */
    default long requestBarrier() {
        return 0;
    }

    /** {@return the number of the last barrier that has been passed} */
    default long barrierPassed() {
        return 0;
    }
}
