/** Internal: the Aeron Cluster transport between a client and the sequencer. */
package io.fencegate.client.sequencer;
