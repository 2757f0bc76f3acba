package io.fencegate.benchmarks.peers.load;

/** A peer accepted a stale write, refused a valid one, or stored another payload. This invalidates the run. */
final class WrongReplyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates one whose message has fields of the form {@code name=value}. */
    public WrongReplyException(final String facts) {
        super(facts);
    }
}
