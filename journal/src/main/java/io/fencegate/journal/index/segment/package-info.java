/**
 * Internal: the index of each segment, which lists each handle's accepted writes. It depends only on that segment's
 * records, so it can be rebuilt on its own. All types are used by one thread.
 */
package io.fencegate.journal.index.segment;
