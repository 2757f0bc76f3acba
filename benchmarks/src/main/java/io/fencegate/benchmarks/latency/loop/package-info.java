/** The closed and the open loop, for any system under test and any clock. */
package io.fencegate.benchmarks.latency.loop;
