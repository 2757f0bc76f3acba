/**
 * Internal: the deterministic rules of a replicated gateway: how a member applies the log, what the leader may
 * acknowledge, and which members count towards a quorum. Performs no I/O, so the simulator runs these classes.
 */
package io.fencegate.replica.state;
