/** Internal: configures and runs the sequencer, the Raft cluster that grants leases and fencing tokens. */
package io.fencegate.sequencer;
