package io.fencegate.benchmarks.driver;

/**
 * The adapter through which the {@link LoadDriver} loads a system. It responds to each writer's messages in order, and
 * checks every response itself. Only the driver's thread calls it.
 */
public interface SystemUnderTest {
    default int writers() {
        return 1;
    }

    /**
     * Sends a writer's next message, or returns false if that must be tried again. Writers count from 0.
     *
     * @throws WrongResponseException if it can never be sent
     */
    boolean offer(int writer) throws Exception;

    /**
     * Reports the responses that have arrived, and returns the work count. It also runs a driver that has no thread.
     *
     * @throws WrongResponseException if a response is wrong
     */
    int poll(Responses responses) throws Exception;

    /** Returns the latency to record for the response being reported. A system may count only a part of the round trip. */
    default long latencyNs(final long roundTripNs) {
        return roundTripNs;
    }

    /** Lets the system's other threads run. */
    default void resume() {}

    /** Makes its other threads in this JVM give up their cores until {@link #resume}, while another is measured. */
    default void pause() {}

    /** Receives checked responses. */
    interface Responses {
        /** The writer's oldest pending message has its response. */
        void onResponse(int writer);
    }
}
