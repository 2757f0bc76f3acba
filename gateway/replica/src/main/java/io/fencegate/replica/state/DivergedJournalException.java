package io.fencegate.replica.state;

/** Thrown when a member's journal or log is not a prefix of the cluster's history. It is replaced by a peer's copy. */
public final class DivergedJournalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isLogWrong;

    private DivergedJournalException(final String message, final boolean isLogWrong) {
        super(message);
        this.isLogWrong = isLogWrong;
    }

    static DivergedJournalException ofJournal(final String detail) {
        return new DivergedJournalException("the journal does not match the replicated log: " + detail, false);
    }

    static DivergedJournalException ofLog(final String detail) {
        return new DivergedJournalException("this member's log has an entry that the leader's lacks: " + detail, true);
    }

    /** {@return whether the member's Raft log contradicts itself, so that a new journal would not help} */
    public boolean isLogWrong() {
        return isLogWrong;
    }
}
