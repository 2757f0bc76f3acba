package io.fencegate.benchmarks.driver;

/** A response was wrong or missing, which invalidates the measurement. */
public final class WrongResponseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates one whose message has fields of the form {@code name=value}. */
    public WrongResponseException(final String facts) {
        super(facts);
    }
}
