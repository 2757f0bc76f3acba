package io.fencegate.verification.harness.client;

import java.util.EnumMap;
import java.util.Map;

/** Tracks, for each operation, the first acknowledgement of a call made after a mark. Thread-safe. */
public final class Progress {
    private final Map<Operation, Long> delaysNs = new EnumMap<>(Operation.class);
    private long markNs = System.nanoTime();

    /** Ignores all calls made until now. */
    public synchronized void mark() {
        markNs = System.nanoTime();
        delaysNs.clear();
    }

    /** Returns the time from the mark to the first acknowledgement, for the operations that have had one. */
    public synchronized Map<Operation, Long> delaysNs() {
        return new EnumMap<>(delaysNs);
    }

    synchronized void onAcknowledged(final Operation operation, final long calledNs) {
        if (calledNs - markNs > 0) {
            delaysNs.putIfAbsent(operation, System.nanoTime() - markNs);
        }
    }
}
