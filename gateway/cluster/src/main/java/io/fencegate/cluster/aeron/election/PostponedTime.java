package io.fencegate.cluster.aeron.election;

import io.fencegate.cluster.aeron.ClusterInternals;

/**
 * A private field in which Aeron notes the time of an event. Moving that time forward extends the timeout that counts
 * from it. Runs on the consensus thread.
 */
final class PostponedTime {
    private final ClusterInternals.Time field;
    private long writtenNs;
    private long shiftNs;

    PostponedTime(final ClusterInternals.Time field) {
        this.field = field;
    }

    /** Sets the field to the time of the last event plus an extension, which replaces any earlier one. */
    void postpone(final long extensionNs) {
        if (extensionNs == 0 && shiftNs == 0) {
            return;
        }
        final long eventNs = eventNs();
        // Some of Aeron's times are whole milliseconds, and a new one must differ from what is written here.
        shiftNs = Math.max(0, extensionNs - 1);
        writtenNs = eventNs + shiftNs;
        field.set(writtenNs);
    }

    /** Returns the time of the last event, without any extension. */
    long eventNs() {
        final long foundNs = field.get();
        return foundNs == writtenNs ? foundNs - shiftNs : foundNs;
    }
}
