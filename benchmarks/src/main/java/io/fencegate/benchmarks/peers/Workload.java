package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import java.io.IOException;

/**
 * What all systems of one line do.
 *
 * @param isLock whether they acquire and release, rather than write
 * @param durability of every system
 * @param clients threads, each with its own connection
 * @param rate operations a second of each client; 0 for back to back
 * @param window pending writes of a pipelined client; 0 for blocking calls
 */
record Workload(boolean isLock, DurabilityClass durability, int clients, int rate, int window) {
    Workload(final boolean isLock, final DurabilityClass durability, final int clients, final int rate) {
        this(isLock, durability, clients, rate, 0);
    }

    /** Measures one block of a system. */
    Sample measure(final MeasuredSystem system, final long durationNs) throws IOException {
        return isPipelined()
                ? system.measure("pipeline", durationNs, window)
                : system.measure(isLock ? "lock" : "write", durationNs, rate);
    }

    boolean isPipelined() {
        return window > 0;
    }

    @Override
    public String toString() {
        if (isPipelined()) {
            return durability + ", pipelined, window=" + window;
        }
        return durability + (isLock ? ", clients=" : ", writers=") + clients + (rate == 0 ? "" : ", " + rate + "/s");
    }
}
