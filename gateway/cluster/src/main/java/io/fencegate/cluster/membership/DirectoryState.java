package io.fencegate.cluster.membership;

/**
 * What a node's directory holds. The codes never change their meaning.
 *
 * <p>Immutable; any thread.
 */
public enum DirectoryState {
    /** No log: the node is new, or its directory is gone. */
    EMPTY(1),
    /** An unfinished copy of the cluster's log, which is worth nothing. */
    SEEDING(2),
    /** A log, or the right to begin one with the others. */
    MEMBER(3);

    private final int code;

    DirectoryState(final int code) {
        this.code = code;
    }

    /** The number in messages. */
    int code() {
        return code;
    }

    /** The state of a code, or null where none has it. */
    static DirectoryState ofCode(final int code) {
        for (final DirectoryState state : values()) {
            if (state.code == code) {
                return state;
            }
        }
        return null;
    }
}
