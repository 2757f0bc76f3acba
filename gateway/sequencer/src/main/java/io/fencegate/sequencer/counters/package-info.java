/** Internal: the sequencer's counters and their layout in Aeron's counters file. */
package io.fencegate.sequencer.counters;
