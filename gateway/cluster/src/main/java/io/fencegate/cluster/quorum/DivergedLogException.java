package io.fencegate.cluster.quorum;

/** A follower's service has applied other entries than its leader's. The node has to copy the leader's log. */
public final class DivergedLogException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DivergedLogException(final String message) {
        super(message);
    }
}
