/** Internal: builds a new cluster from a backup, or from what a host of the lost one has left. */
package io.fencegate.assembly.restore;
