/** Internal: what the sequencer's registry and a gateway's own directory know about its journal. */
package io.fencegate.assembly.registry;
