package io.fencegate.verification.network.resilience;

/** How a fault ended for the client. */
enum Outcome {
    /** Everything resumed under the same token. */
    RESUMED,
    /** The gateway or the sequencer refused, with a reason. */
    REFUSED,
    /** The lease is lost, and the client knows the new holder. */
    LEASE_LOST,
    /** Writes will never get a response; only the journal shows whether they are stored. */
    IN_DOUBT,
    /** The gateway lost acknowledged writes. */
    WRITES_LOST,
    /** The gateway has another journal, or an older one. */
    WENT_BACK,
    /** No response came within the client's timeout. */
    TIMED_OUT,
    /** The client neither resumed nor reported a failure. */
    NONE
}
