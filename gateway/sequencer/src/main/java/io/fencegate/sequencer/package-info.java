/**
 * Public API: configures and runs the sequencer, the Raft cluster that grants leases and fencing tokens.
 * {@link io.fencegate.sequencer.SequencerNode} runs one member, and {@link io.fencegate.sequencer.SequencerCluster}
 * runs all members in one process.
 *
 * <p>Types and members marked "Internal" are not intended for applications.
 */
package io.fencegate.sequencer;
