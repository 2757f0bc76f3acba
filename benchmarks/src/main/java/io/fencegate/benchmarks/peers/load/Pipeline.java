package io.fencegate.benchmarks.peers.load;

/** Fenced writes that are sent without waiting for earlier responses. One thread. */
public interface Pipeline {
    /** Sends a write, or throws if it cannot. The payload is not kept. */
    void send(byte[] payload) throws Exception;

    /**
     * Waits for the response to the oldest pending write.
     *
     * @return true if it was accepted, false if it was refused because of a higher token
     * @throws Exception if there was another response, or none
     */
    boolean receive() throws Exception;
}
