/** Internal: hosts a replicated service on Aeron Cluster. Start with {@link io.fencegate.cluster.ClusterNode}. */
package io.fencegate.cluster;
