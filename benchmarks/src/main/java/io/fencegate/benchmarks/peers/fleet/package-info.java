/** The fleet job: thousands of clients on three servers that are killed and restarted. */
package io.fencegate.benchmarks.peers.fleet;
