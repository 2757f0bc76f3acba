/** Internal: rebuilds a deployment or a gateway from a backup, or from what a server has left. */
package io.fencegate.assembly.restore;
