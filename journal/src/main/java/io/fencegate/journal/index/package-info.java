/**
 * Internal: finds a resource's records by offset, position or name, at a cost that depends on what is found. The index
 * is derived from the journal's files. All types are used by one thread, which may block on disk I/O.
 *
 * <p>A lookup throws {@link io.fencegate.journal.index.segment.IndexPendingException} if it has to be repeated,
 * {@link io.fencegate.journal.recovery.JournalCorruptException} if something that it needs is damaged, and
 * {@link java.io.UncheckedIOException} if a file cannot be read. It never leaves a record out.
 */
package io.fencegate.journal.index;
