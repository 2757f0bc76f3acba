package io.fencegate.client.session.writer;

/** The outcome of an offered write. */
public enum WriteOutcome {
    /** The gateway stored it, with its configured durability. */
    ACCEPTED,
    /** Nothing was written: it was refused, never sent, or sent after a refused write. */
    REFUSED,
    /** It got no response, and the resource cannot be reopened. Only the journal shows whether it was written. */
    IN_DOUBT,
    /** It got no outcome in time. Reopening the writer shows whether it was written. */
    TIMED_OUT
}
