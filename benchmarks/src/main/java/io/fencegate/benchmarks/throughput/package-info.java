/** Pipelined and synced writes, against raw appends and syncs. */
package io.fencegate.benchmarks.throughput;
