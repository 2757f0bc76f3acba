/** Internal: the sequencer's watches and lease events. */
package io.fencegate.core.lease.watch;
