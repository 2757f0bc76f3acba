package io.fencegate.replica.state;

/** Thrown when a member's journal or log is not a prefix of the cluster's history. The member repairs it. */
public final class DivergedJournalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isLogWrong;
    private final long rewindPosition;

    private DivergedJournalException(final String message, final boolean isLogWrong, final long rewindPosition) {
        super(message);
        this.isLogWrong = isLogWrong;
        this.rewindPosition = rewindPosition;
    }

    static DivergedJournalException ofJournal(final String detail, final long rewindPosition) {
        return new DivergedJournalException(
                "the journal does not match the replicated log: " + detail, false, rewindPosition);
    }

    static DivergedJournalException ofLog(final String detail) {
        return new DivergedJournalException(
                "this member's log has an entry that the leader's lacks: " + detail, true, 0);
    }

    /** {@return whether the member's Raft log contradicts itself, so that a new journal would not help} */
    public boolean isLogWrong() {
        return isLogWrong;
    }

    /** {@return the position from which the log can be applied again, or 0 if the journal has to be copied} */
    public long rewindPosition() {
        return rewindPosition;
    }
}
