/** Internal: detects damage in a node's log, snapshots and metadata. */
package io.fencegate.cluster.integrity;
