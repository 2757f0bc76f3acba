/** Internal: allocates, syncs and closes the segments being written. */
package io.fencegate.journal.segment;
