/**
 * Public API: reads, verifies, repairs and trims a gateway's journal. Start with {@link io.fencegate.journal.Replay} to
 * read records, or {@link io.fencegate.journal.JournalVerifier} to check them.
 *
 * <p>Types and members marked "Internal" are not intended for applications.
 */
package io.fencegate.journal;
