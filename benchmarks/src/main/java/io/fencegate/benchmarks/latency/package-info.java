/** The round trip of a write: against its baseline, beside other work, and at stated rates. */
package io.fencegate.benchmarks.latency;
