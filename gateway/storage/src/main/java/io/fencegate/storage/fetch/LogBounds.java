package io.fencegate.storage.fetch;

/** What {@link FetchRules} need to know about one resource's durable records. A name without records has 0 for all. */
public interface LogBounds {
    /** From {@link #generationEnd}: retention has removed the evidence. */
    long UNKNOWN = -1;

    /** Returns the resource's incarnation, or 0 while it has no record. */
    long incarnation();

    /** Returns the lowest offset that can be read. */
    long offsetFirst();

    /** Returns the offset after the last durable record. */
    long offsetNext();

    /**
     * Returns the highest position that a record of a generation can have in this journal, or {@link #UNKNOWN}. Records
     * of that generation with higher positions are lost.
     */
    long generationEnd(long generation);

    /** Returns whether a generation whose end is {@link #UNKNOWN} is known to have reached a position. */
    boolean hasReached(long generation, long position);

    /**
     * Returns whether a record is known to have this generation and position.
     *
     * @param offset from 0 to the last; a record below the first offset is known until retention removes it
     */
    boolean isRecord(long offset, long generation, long position);

    /** Returns whether all records from an offset up to the first offset are known to be chunks of snapshots. */
    boolean areChunksFrom(long offset);
}
