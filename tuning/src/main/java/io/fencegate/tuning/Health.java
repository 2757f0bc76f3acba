package io.fencegate.tuning;

/** The outcome of one host check, in increasing severity. */
public enum Health {
    /** No problem was found. */
    OK,
    /** The profile works, but more slowly or less reliably than intended. */
    WARN,
    /** The profile cannot work on this host. */
    FAIL
}
