package io.fencegate.benchmarks.peers.load;

/** Writes to one resource under one token, checked by the peer or by what it offers for it. One thread. */
public interface FencedWrites extends AutoCloseable {
    /**
     * Writes a payload, which is not kept, and waits until it has the durability of the run.
     *
     * @return true if it was accepted, false if it was refused because of a higher token
     * @throws Exception if there was another response, or none
     */
    boolean write(byte[] payload) throws Exception;

    /** Returns a pipeline under the same token. Call {@link #write} only while it has no pending write. */
    default Pipeline pipeline() {
        throw new UnsupportedOperationException("this peer's adapter has no pipeline");
    }

    @Override
    default void close() {}
}
