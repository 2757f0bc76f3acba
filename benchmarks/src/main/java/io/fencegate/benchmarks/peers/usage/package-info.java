/** Measures what processes use on Linux, and sets their share of the CPU. */
package io.fencegate.benchmarks.peers.usage;
