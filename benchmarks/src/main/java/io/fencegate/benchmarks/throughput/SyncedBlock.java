package io.fencegate.benchmarks.throughput;

import org.HdrHistogram.Histogram;

/**
 * A block of writes that are on disk when they are acknowledged.
 *
 * @param writes that were acknowledged, at least 1
 * @param syncs that their responses waited for
 * @param latencies from offer to response, in nanoseconds
 */
record SyncedBlock(long writes, long syncs, Histogram latencies) {
    double p50() {
        return latencies.getValueAtPercentile(50);
    }

    double writesPerSync() {
        return (double) writes / syncs;
    }
}
