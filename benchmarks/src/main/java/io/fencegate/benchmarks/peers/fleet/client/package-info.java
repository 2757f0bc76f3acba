/** Fencegate's clients in the fleet job, each kind in a process of its own. */
package io.fencegate.benchmarks.peers.fleet.client;
