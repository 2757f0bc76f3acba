/** The systems whose round trip is measured: a gateway and its baseline, on the same driver and disk. */
package io.fencegate.benchmarks.latency.system;
