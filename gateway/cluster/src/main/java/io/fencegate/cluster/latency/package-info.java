/** Internal: measures how long a node's syncs and commits take, and publishes that. */
package io.fencegate.cluster.latency;
