package io.fencegate.verification.simulator.client;

/** What a holder can be told to do with its resource, beside plain writes. */
public enum LogTask {
    /** Appends a batch, with or without a condition. */
    APPEND,
    /** Appends a batch that needs several entries of a replicated log. */
    APPEND_LONG,
    /** Trims at any offset, also inside a batch or past the end. */
    TRIM,
    /** Writes a snapshot and trims before it, or leaves it unfinished. */
    SNAPSHOT,
    /** Deletes the resource. */
    DELETE
}
