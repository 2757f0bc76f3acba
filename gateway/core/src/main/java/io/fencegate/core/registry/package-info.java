/** Internal: the sequencer's record of which journal serves each partition. */
package io.fencegate.core.registry;
