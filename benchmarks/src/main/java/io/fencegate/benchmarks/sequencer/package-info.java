/** The cost of a lease, against a cluster that is assembled in the same way and only echoes. */
package io.fencegate.benchmarks.sequencer;
