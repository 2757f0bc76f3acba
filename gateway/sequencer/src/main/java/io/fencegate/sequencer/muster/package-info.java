/** Internal: the positions of a node's log and snapshots. */
package io.fencegate.sequencer.muster;
