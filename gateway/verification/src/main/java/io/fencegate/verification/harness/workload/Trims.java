package io.fencegate.verification.harness.workload;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** The trims of one resource, and how far its readers have come. Thread-safe. */
final class Trims {
    private final Map<String, Long> unreadByReader = new HashMap<>();
    private long acknowledged;

    /** Notes the offset from which a reader will continue. Every reader must report 0 before the first trim. */
    synchronized void onRead(final String reader, final long offsetUnread) {
        unreadByReader.put(reader, offsetUnread);
    }

    /** Returns the offset before which every reader has read all records. */
    synchronized long readByAll() {
        return Collections.min(unreadByReader.values());
    }

    synchronized void onAcknowledged(final long before) {
        acknowledged = Math.max(acknowledged, before);
    }

    /** Returns the offset of the highest acknowledged trim, or 0. */
    synchronized long acknowledged() {
        return acknowledged;
    }
}
