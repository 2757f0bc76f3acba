package io.fencegate.benchmarks.peers.load;

import java.io.IOException;

/** Keeps a server's JVM from outliving the benchmark that started it. */
public final class ServerLife {
    private ServerLife() {}

    /** Starts a thread that halts this process when its standard input ends. Call it first. */
    public static void endWithInput() {
        final Thread thread = new Thread(ServerLife::await, "end-with-input");
        thread.setDaemon(true);
        thread.start();
    }

    private static void await() {
        try {
            while (System.in.read() >= 0) {
                // Only the end of the input matters.
            }
        } catch (final IOException broken) {
            // A broken input has ended too.
        }
        // The benchmark deletes its files, so it needs no orderly shutdown.
        Runtime.getRuntime().halt(0);
    }
}
