/** Internal: the configuration of a cluster node. */
package io.fencegate.cluster.config;
