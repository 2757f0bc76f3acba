package io.fencegate.verification.simulator.replica;

/**
 * An entry of the modelled log. Immutable.
 *
 * @param kind what it is
 * @param term of the leader that appended it
 * @param session that it opens or belongs to
 * @param bytes of a batch, or null
 */
record RaftEntry(Kind kind, long term, long session, byte[] bytes) {
    /** The entries that a member's service sees. */
    enum Kind {
        SESSION_OPEN,
        BATCH,
        SNAPSHOT
    }
}
