/** Internal: the servers of one host, and how they follow changes of a cluster's host list. */
package io.fencegate.assembly.host;
