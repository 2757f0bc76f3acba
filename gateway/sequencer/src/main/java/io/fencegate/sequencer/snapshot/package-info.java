/** Internal: writes and loads snapshots of the state machine. */
package io.fencegate.sequencer.snapshot;
