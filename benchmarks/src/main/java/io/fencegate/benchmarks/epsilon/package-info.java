/** A gateway process that never collects garbage. */
package io.fencegate.benchmarks.epsilon;
