package io.fencegate.benchmarks.run;

/** A subject answered fast, but wrongly, or not at all: the run is void. */
public final class WrongResponseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * The run is void.
     *
     * @param facts as {@code name=value}
     */
    public WrongResponseException(final String facts) {
        super("wrong response: " + facts);
    }
}
