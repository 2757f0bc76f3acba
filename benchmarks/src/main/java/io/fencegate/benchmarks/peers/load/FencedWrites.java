package io.fencegate.benchmarks.peers.load;

/** Writes to one resource under one token, checked by the peer or by what it offers for it. One thread. */
public interface FencedWrites extends AutoCloseable {
    /**
     * Writes, and waits until that is as durable as the run asks for.
     *
     * @param payload to write; not kept
     * @return true if it was accepted, false if it was refused because of a higher token
     * @throws Exception if there was another answer, or none
     */
    boolean write(byte[] payload) throws Exception;

    /**
     * Pipelines writes under the same token. {@link #write} may only be called while none of them is pending.
     *
     * @return the pipeline
     */
    default Pipeline pipeline() {
        throw new UnsupportedOperationException("this peer's adapter has no pipeline");
    }

    @Override
    void close();
}
