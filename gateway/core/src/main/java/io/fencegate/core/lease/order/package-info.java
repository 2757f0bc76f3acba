/**
 * Internal: what orders the lease state machine: its sorted and linked collections, log time and the token sequence.
 */
package io.fencegate.core.lease.order;
