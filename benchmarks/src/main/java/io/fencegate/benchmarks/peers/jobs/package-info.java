/** Whole jobs through the thread-safe API, such as lock, write and unlock, against their peers and goals. */
package io.fencegate.benchmarks.peers.jobs;
