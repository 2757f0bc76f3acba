/** Internal: the indexes, clock and token sequence of the lease state machine. */
package io.fencegate.core.lease.order;
