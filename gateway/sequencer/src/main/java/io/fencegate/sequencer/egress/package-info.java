/** Internal: encodes responses and events and sends them to clients. */
package io.fencegate.sequencer.egress;
