/** Internal: the membership checks that decide whether a starting node may join the cluster. */
package io.fencegate.cluster.membership;
