package io.fencegate.benchmarks.driver;

/** A blocking request and its checked response. One thread. */
@FunctionalInterface
public interface Exchange {
    /** Sends a request and waits for the response. Throws if that is wrong. */
    void exchange() throws Exception;

    /** An exchange of which only a part counts. */
    @FunctionalInterface
    interface Timed {
        /** Runs the exchange, and returns the nanoseconds of that part. */
        long exchange() throws Exception;
    }
}
