/** Internal: prepares a gateway's directory, and keeps the sequencer's registry of journals in step with it. */
package io.fencegate.assembly.init;
