package io.fencegate.core.fence;

/**
 * A record's location in the journal: its identity (generation and position), and the journal's locator for it.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class RecordRef {
    /** The locator of a deletion, which is never read back. */
    public static final long DELETION_LOCATOR = -1;

    private long generation;
    private long position;
    private long locator;

    public RecordRef set(final long generation, final long position, final long locator) {
        this.generation = generation;
        this.position = position;
        this.locator = locator;
        return this;
    }

    /** Returns the generation in which the record was written. */
    public long generation() {
        return generation;
    }

    /** Returns the record's position, from 1; 0 if there is no record. */
    public long position() {
        return position;
    }

    /** Returns the opaque value by which the journal finds the record. */
    public long locator() {
        return locator;
    }

    /** {@return whether the record is a deletion} */
    public boolean isDeletion() {
        return locator == DELETION_LOCATOR;
    }
}
