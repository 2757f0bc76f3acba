package io.fencegate.verification.checker.model;

/** What a model says of a reader that has got a resource's records up to a last one. Thread-safe. */
public interface History {
    /** Returns the resource's name. */
    String name();

    /** Returns whether a reader that starts at the first offset may get this record first. */
    boolean mayStartWith(OffsetRecord first);

    /** Returns whether the last record is still stored, and this is the one after it. */
    boolean mayContinueWith(OffsetRecord last, OffsetRecord next);

    /** Returns whether the last record is still stored, and no acknowledged one follows it. */
    boolean mayEndWith(OffsetRecord last);

    /** Returns whether a deletion or a restore may have ended the history that leads to the last record. */
    boolean mayHaveEnded(OffsetRecord last);

    /** Returns the offset of the record that the reader needs next. */
    long offsetAfter(OffsetRecord last);
}
