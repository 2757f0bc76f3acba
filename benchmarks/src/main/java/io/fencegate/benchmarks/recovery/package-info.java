/** The cost of a start: reading a journal against a raw reader, and the time to the first response. */
package io.fencegate.benchmarks.recovery;
