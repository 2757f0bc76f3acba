/** Compares fenced writes and locks with other systems, as single servers and as clusters. */
package io.fencegate.benchmarks.peers;
