/** The client processes of a comparison, and their adapters for Fencegate and the echoing cluster. */
package io.fencegate.benchmarks.peers.client;
