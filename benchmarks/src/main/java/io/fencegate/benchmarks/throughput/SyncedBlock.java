package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.driver.Block;

/** A block of writes that are on disk when they are acknowledged, and the syncs that they waited for. */
record SyncedBlock(Block block, long syncs) {
    double p50() {
        return block.nanosAt(50);
    }

    double writesPerSync() {
        return (double) block.exchanges() / syncs;
    }
}
