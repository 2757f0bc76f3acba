package io.fencegate.cluster.aeron.election;

import java.lang.reflect.Field;

/**
 * A private field in which Aeron notes the time of an event. Moving that time forward extends the timeout that counts
 * from it. Runs on the consensus thread.
 */
final class PostponedTime {
    private final Object owner;
    private final Field field;
    private long writtenNs;
    private long shiftNs;

    PostponedTime(final Object owner, final Field field) {
        this.owner = owner;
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
        try {
            field.setLong(owner, writtenNs);
        } catch (final IllegalAccessException impossible) {
            throw inaccessible(impossible);
        }
    }

    /** Returns the time of the last event, without any extension. */
    long eventNs() {
        try {
            final long foundNs = field.getLong(owner);
            return foundNs == writtenNs ? foundNs - shiftNs : foundNs;
        } catch (final IllegalAccessException impossible) {
            throw inaccessible(impossible);
        }
    }

    private static IllegalStateException inaccessible(final IllegalAccessException cause) {
        return new IllegalStateException("cannot use a field that was made accessible", cause);
    }
}
