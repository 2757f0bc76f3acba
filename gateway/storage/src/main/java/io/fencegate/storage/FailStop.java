package io.fencegate.storage;

/** Handles a fatal gateway error, normally by ending the process. */
@FunctionalInterface
public interface FailStop {
    /**
     * Reports that an agent has failed and the gateway can no longer serve. Called once per failed agent, on that
     * agent's thread.
     *
     * @param agent the agent's name
     * @param cause the error; a {@link io.aeron.exceptions.TimeoutException} means that the media driver was lost
     */
    void onFailure(String agent, Throwable cause);
}
