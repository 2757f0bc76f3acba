/** Internal: the sequencer's replicated lease state machine. */
package io.fencegate.core.lease;
