package io.fencegate.verification.simulator.disk;

/** Is told what the gateway writes. Called by the simulation's thread. */
public interface DiskListener {
    /** It was decided what is kept; the start may break off yet. */
    void onRecovered(long generation, long position);

    /** A fence was journaled by a request. */
    void onFenceRaised(String resource, long token, long clientId, long generation, long position);

    /** The fence of a resource is opened again by its holder. */
    void onOpenTaken();

    /** A fence is on disk. */
    void onFenceSynced(String resource, long token);

    /** A write was journaled. */
    void onAppended(int handle, long token, long sequence, int crc, long generation, long position);

    /** The journal is on disk up to here. */
    void onSynced(long position);

    /** A token ceiling is on disk; 0 if it was retired. */
    default void onCeilingStored(final long token) {
        // Only a history needs it.
    }

    /** A start refuses every token up to this ceiling. */
    default void onCeilingApplied(final long token) {
        // Only a history needs it.
    }

    /** A trim was journaled. */
    default void onTrimmed(final int handle, final long token, final long offsetBefore) {
        // Only a history needs it.
    }

    /** Recovery has left out a batch whose first record was intact. */
    default void onBatchTorn() {
        // Only a counters needs it.
    }

    /** A fence was reclaimed. */
    default void onFenceReclaimed(final long token) {
        // Only a history needs it.
    }
}
