package io.fencegate.replica.state;

/** Thrown when a member's journal is not a prefix of the cluster's history. It is replaced by a peer's copy. */
public final class DivergedJournalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DivergedJournalException(final String detail) {
        super("the journal does not match the replicated log: " + detail);
    }
}
