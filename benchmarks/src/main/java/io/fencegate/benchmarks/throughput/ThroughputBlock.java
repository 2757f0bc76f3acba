package io.fencegate.benchmarks.throughput;

/** The counted writes of a block, at least 1, and the time from the first of them to the last response. */
record ThroughputBlock(long writes, long nanos) {
    double perSecond() {
        return writes * 1e9 / nanos;
    }
}
