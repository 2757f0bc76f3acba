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

    /**
     * Returns whether a record is known to have this generation and position.
     *
     * @param offset from the first offset minus one, which is known only if it is the last record's, to the last
     */
    boolean isRecord(long offset, long generation, long position);
}
