package io.fencegate.benchmarks.local;

import io.fencegate.benchmarks.run.WrongResponseException;

/**
 * Takes messages from one or more writers and responds to each, in the order of its writer. It checks every response
 * itself. Only the measuring thread calls it.
 */
public interface SystemUnderTest extends AutoCloseable {
    default int writers() {
        return 1;
    }

    /**
     * Sends a writer's next message, or returns false if that must be tried again. Writers count from 0.
     *
     * @throws WrongResponseException if it can never be sent
     */
    boolean offer(int writer);

    /**
     * Reports the responses that have arrived, and returns the work count. It also runs a driver that has no thread.
     *
     * @throws WrongResponseException if a response is wrong
     */
    int poll(Responses responses);

    /** Lets the system's other threads run. */
    default void resume() {}

    /** Makes its other threads in this JVM give up their cores until {@link #resume}, while another is measured. */
    default void pause() {}

    @Override
    void close();

    /** Receives checked responses. */
    interface Responses {
        /** The writer's oldest pending message has its response. */
        void onResponse(int writer);
    }
}
