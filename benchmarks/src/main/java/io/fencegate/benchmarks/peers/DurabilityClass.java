package io.fencegate.benchmarks.peers;

/** What an acknowledged write survives. Only systems of the same class are compared. */
public enum DurabilityClass {
    /** The death of the server's process, and not the loss of power. */
    PAGE_CACHE("page cache"),
    /** The loss of power: it is synced to the disk before it is acknowledged. */
    SYNCED("synced");

    private final String words;

    DurabilityClass(final String words) {
        this.words = words;
    }

    public boolean isSynced() {
        return this == SYNCED;
    }

    @Override
    public String toString() {
        return words;
    }
}
