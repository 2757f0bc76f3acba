/** Internal: node maintenance: snapshots, log purging, log copying and readiness. */
package io.fencegate.cluster.maintenance;
