package io.fencegate.verification.harness.client;

/** The kinds of call whose acknowledgements show that a cluster is serving. */
public enum Operation {
    /** An acquire that was granted. */
    LEASE,
    /** An open that succeeded. */
    OPEN,
    /** A write that was accepted. */
    WRITE,
    /** A read that returned a record, or that there is none. */
    READ
}
