package io.fencegate.cluster.membership;

/** What a node's directory holds. The names are stored and the codes are sent, so neither may change. */
public enum DirectoryState {
    /** No log: the node is new, or has lost its directory. */
    EMPTY(1),
    /** An unfinished copy of the cluster's log, which is discarded at the next start. */
    SEEDING(2),
    /** The directory belongs to a cluster. Its log may still be empty. */
    MEMBER(3);

    private final int code;

    DirectoryState(final int code) {
        this.code = code;
    }

    /** Returns the state's code in status messages. */
    int code() {
        return code;
    }

    /** Returns the state with this code, or null if there is none. */
    static DirectoryState ofCode(final int code) {
        for (final DirectoryState state : values()) {
            if (state.code == code) {
                return state;
            }
        }
        return null;
    }
}
