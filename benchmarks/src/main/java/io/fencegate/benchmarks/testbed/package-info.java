/** Starts and stops the processes of a benchmark: the packaged server, the peers, and their clients. */
package io.fencegate.benchmarks.testbed;
