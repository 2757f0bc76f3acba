package io.fencegate.benchmarks.peers.load;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A pipeline over a client library's asynchronous calls. One thread. */
public final class FuturePipeline implements Pipeline {
    private static final long TIMEOUT_S = 30;

    private final Queue<Future<Boolean>> pending = new ArrayDeque<>();
    private final AsyncWrite write;

    /** Starts one write. */
    @FunctionalInterface
    public interface AsyncWrite {
        /** Sends a payload, which may be kept. The result is whether it was accepted. */
        Future<Boolean> start(byte[] payload) throws Exception;
    }

    /** Creates a pipeline over a library's call. */
    public FuturePipeline(final AsyncWrite write) {
        this.write = write;
    }

    @Override
    public void send(final byte[] payload) throws Exception {
        pending.add(write.start(payload.clone()));
    }

    @Override
    public boolean receive() throws Exception {
        return pending.remove().get(TIMEOUT_S, TimeUnit.SECONDS);
    }
}
