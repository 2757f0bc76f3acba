package io.fencegate.journal.index;

/** Learns which resources have changed. It must not use the index during a call. */
public interface IndexListener {
    /**
     * A record was indexed.
     *
     * @param key the {@link ResourceLog#key()} that its resource had before
     */
    void onChange(int key);

    /** Any resource may have changed. */
    void onReset();
}
