/** Internal: one host of a cluster, and how it follows changes of the host list. */
package io.fencegate.assembly.host;
