/** Benchmarks of resources as logs: reads, follows, take-over and retention, against the packaged server. */
package io.fencegate.benchmarks.logs;
