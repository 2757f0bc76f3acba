/** Internal: how members remember each other's progress, so that one whose directory was rolled back finds out. */
package io.fencegate.cluster.progress;
