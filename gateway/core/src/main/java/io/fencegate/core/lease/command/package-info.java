/** Internal: the commands, responses and limits of the lease state machine. */
package io.fencegate.core.lease.command;
